#!/usr/bin/env python3
"""Sends a file to Landfall and waits for the result, or prints current rows. See api.md.

    TOKEN=lf_... api-example.py https://host/api/datasets/sales send march.csv [sender=North] [same=replace]
    TOKEN=lf_... api-example.py https://host/api/datasets/sales rows csv [from=2026-03-01]
"""
import json
import os
import sys
import time
from pathlib import Path
from urllib.error import HTTPError
from urllib.parse import quote, urlencode
from urllib.request import Request, urlopen

DEADLINE = time.monotonic() + 600


def ask(url, method="GET", body=None):
    """Returns the answer's bytes. Tries again while Landfall asks for that."""
    headers = {"Authorization": "Bearer " + os.environ["TOKEN"], "Content-Type": "application/octet-stream"}
    while True:
        try:
            with urlopen(Request(url, body, headers, method=method), timeout=600) as answer:
                return answer.read()
        except HTTPError as refusal:
            pause = int(refusal.headers.get("Retry-After", 0))
            if not pause or time.monotonic() + pause > DEADLINE:
                sys.exit(f"{refusal.code} {refusal.read().decode()}")
            time.sleep(pause)


def send(dataset, file, query):
    """Prints the result. Returns whether the file was stored without a rejected row."""
    upload = json.loads(ask(f"{dataset}/files/{quote(file.name)}?{query}", "PUT", file.read_bytes()))
    while upload["status"] == "processing" and time.monotonic() < DEADLINE:
        time.sleep(1)
        upload = json.loads(ask(f"{dataset}/uploads/{upload['id']}"))
    print(json.dumps(upload, indent=2, ensure_ascii=False))
    return upload["status"] == "stored" and upload["rows"]["rejected"] == 0


def main(dataset="", action="", what="", *parameters):
    query = urlencode([parameter.partition("=")[::2] for parameter in parameters])
    if action not in ("send", "rows") or not what or "TOKEN" not in os.environ:
        sys.exit(__doc__)
    if action == "send":
        sys.exit(0 if send(dataset, Path(what), query) else 1)
    sys.stdout.buffer.write(ask(f"{dataset}/rows.{what}?{query}"))


if __name__ == "__main__":
    main(*sys.argv[1:])
