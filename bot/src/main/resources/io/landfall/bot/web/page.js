"use strict";
// The page works without this script, but for uploads and buttons that change something.

const notice = document.getElementById("notice");

function tell(text, bad) {
  notice.textContent = text;
  notice.className = bad ? "bad" : "";
  notice.hidden = !text;
}

/** Shows times in the reader's language and time zone. */
function showTimes(page) {
  const format = new Intl.DateTimeFormat(document.documentElement.lang, { dateStyle: "medium", timeStyle: "medium" });
  page.querySelectorAll("time").forEach((time) => {
    time.textContent = format.format(new Date(time.dateTime));
  });
}

/** Makes one element's content like another's. What did not change stays, as somebody may be using it. */
function renew(shown, fresh) {
  const nodes = [...fresh.childNodes];
  [...shown.childNodes].slice(nodes.length).forEach((node) => node.remove());
  nodes.forEach((node, place) => {
    const old = shown.childNodes[place];
    if (!old) {
      shown.append(node);
    } else if (!old.cloneNode(false).isEqualNode(node.cloneNode(false))) {
      old.replaceWith(node);
    } else if (!node.dataset?.load) {
      renew(old, node);
    }
  });
}

/** Shows in an element what an address answers. */
async function load(element, address) {
  const answer = await fetch(address).catch(() => undefined);
  if (answer?.ok) {
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    showTimes(page);
    renew(element, page.getElementById("content"));
  }
}

/** The address of a failed download must not be loaded again: that would run its query. */
const isFailure = /^\/tables\/.|\/workbook$/.test(location.pathname);

/** Loads what the page shows again, unless somebody is writing in it. */
async function refresh() {
  if (document.querySelector("#rejects, #content :is(input, textarea):focus") || isFailure) {
    return;
  }
  await load(document.getElementById("content"), location.href);
  loadParts();
}

/** Parts of a page that take longer are loaded behind it. */
const loading = new Set();
async function loadParts() {
  for (const part of document.querySelectorAll("[data-load]")) {
    if (!loading.has(part)) {
      loading.add(part);
      await load(part, part.dataset.load).finally(() => loading.delete(part));
    }
  }
}

/** Asks every second whether something changed. The first time, that is a change since this page was asked for. */
let seen;
async function look() {
  if (document.visibilityState === "visible") {
    const answer = await fetch("/changes").catch(() => undefined);
    if (answer?.ok) {
      const [now, last] = (await answer.text()).split(" ");
      const changed = seen === undefined ? now - last < performance.now() : last !== seen;
      seen = last;
      if (changed || document.querySelector("[data-pending]")) {
        await refresh();
      }
    }
  }
  setTimeout(look, 1000);
}

/** Like fetch, but a failure of the network is an answer that can be shown. */
function request(address, options) {
  return fetch(address, options).catch((error) => new Response(error.message, { status: 503 }));
}

/** Sends a command and shows its result, however late that is. Returns whether it was done. */
async function command(address, body) {
  let answer = await request(address, { method: "POST", body });
  while (answer.headers.has("Location")) {
    tell(await answer.text());
    await new Promise((resume) => setTimeout(resume, 1000));
    answer = await request(answer.headers.get("Location"));
  }
  tell(await answer.text(), !answer.ok);
  return answer.ok;
}

/** Buttons that send a command, and show what came of it. */
document.addEventListener("click", async (event) => {
  const button = event.target.closest("[data-post]");
  if (!button) {
    return;
  }
  const body = new URLSearchParams();
  if (button.dataset.ask) {
    const reason = prompt(button.dataset.ask);
    if (!reason) {
      return;
    }
    body.set("reason", reason);
  }
  if (button.dataset.confirm && !confirm(button.dataset.confirm)) {
    return;
  }
  button.disabled = true;
  const isDone = await command(button.dataset.post, body);
  button.disabled = false;
  if (isDone && button.dataset.then) {
    location.assign(button.dataset.then);
  }
  refresh();
});

/** Forms that send a command, and show what came of it. */
document.addEventListener("submit", async (event) => {
  const form = event.target;
  const address = form.getAttribute("data-send"); // a field with the name "dataset" hides the property of that name
  if (!address) {
    return;
  }
  event.preventDefault();
  const body = new URLSearchParams(new FormData(form));
  const controls = [...form.elements];
  controls.forEach((control) => { control.disabled = true; });
  await command(address, body);
  controls.forEach((control) => { control.disabled = false; });
  refresh();
});

document.addEventListener("change", (event) => {
  if ("submit" in event.target.dataset) {
    event.target.form.requestSubmit();
  }
});

async function upload(files) {
  const drop = document.getElementById("drop");
  const dataset = document.getElementById("dataset").value.trim();
  for (const file of files) {
    const path = `/inbox/${dataset ? `${encodeURIComponent(dataset)}/` : ""}${encodeURIComponent(file.name)}`;
    tell(`${file.name} …`);
    const answer = await request(path, { method: "PUT", body: file });
    if (!answer.ok) {
      tell(`${drop.dataset.failed} ${file.name}: ${await answer.text()}`, true);
      return;
    }
  }
  tell(drop.dataset.sent);
}

document.addEventListener("change", (event) => {
  if (event.target.id === "chosen") {
    upload(event.target.files);
  }
});
for (const kind of ["dragover", "dragleave", "drop"]) {
  document.addEventListener(kind, (event) => {
    const drop = document.getElementById("drop");
    if (drop) {
      event.preventDefault();
      drop.classList.toggle("over", kind === "dragover");
      if (kind === "drop") {
        upload(event.dataTransfer.files);
      }
    }
  });
}

/** The text of a cell for the table of corrections: exactly what it was, unless somebody changed it. */
function cellText(cell) {
  const before = JSON.parse(cell.dataset.text);
  const field = cell.querySelector(".changed");
  if (!field) {
    return before;
  }
  const text = field.value.replaceAll("\n", before.match(/\r\n?|\n/)?.[0] ?? "\n");
  return cell.dataset.signed === "true" && text.startsWith("'") ? `'${text}` : text; // see FormulaEscape.unescape
}

/** A table of corrected rows, as ./landfall rejects writes it. */
function corrections(table, rows) {
  const quoted = (text) => `"${text.replaceAll('"', '""')}"`;
  const columns = [...table.querySelectorAll("[data-column]")].map((column) => column.dataset.column);
  const lines = rows.map((row) => [
    table.dataset.file,
    table.dataset.generation,
    row.dataset.row,
    ...[...row.querySelectorAll("[data-text]")].map(cellText),
  ]);
  const text = [["_file", "_generation", "_row", ...columns], ...lines].map((line) => line.map(quoted).join(",")).join("\r\n");
  return `\uFEFF${text}`; // otherwise the charset is guessed
}

document.addEventListener("input", (event) => {
  const table = event.target.closest("#rejects");
  if (table) {
    event.target.classList.toggle("changed", event.target.value !== event.target.defaultValue);
    document.getElementById("correct").disabled = !table.querySelector(".changed");
  }
});

document.addEventListener("click", async (event) => {
  if (event.target.id !== "correct") {
    return;
  }
  const table = document.getElementById("rejects");
  const rows = [...table.querySelectorAll("tr[data-row]")].filter((row) => row.querySelector(".changed"));
  const { dataset } = table.dataset;
  event.target.disabled = true;
  const name = `${dataset}.rejects ${new Date().toISOString().replaceAll(":", "-")}.csv`;
  const answer = await request(`/inbox/${dataset}/${encodeURIComponent(name)}`, { method: "PUT", body: corrections(table, rows) });
  if (!answer.ok) {
    event.target.disabled = false;
    tell(await answer.text(), true);
    return;
  }
  rows.forEach((row) => row.remove());
  tell(table.dataset.sent);
});

showTimes(document);
loadParts();
look();
