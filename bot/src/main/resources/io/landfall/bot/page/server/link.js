"use strict";
// The page of a sender. It asks only for addresses below its own link.

const FIRST_PAUSE = 700;
const MAX_PAUSE = 30000;
/** How often the page looks again when nothing is expected. Periods follow a receipt with a delay. */
const LAST_LOOKS = 8;

const drop = document.getElementById("drop");
const chosen = document.getElementById("chosen");
const progress = document.getElementById("progress");
const result = document.getElementById("result");
const { address, ...texts } = drop.dataset;

/** The parts that change, with their content as it was received. */
const received = new Map(["owed", "result", "files"].map((id) => [id, document.getElementById(id).innerHTML]));

function showTimes() {
  const format = new Intl.DateTimeFormat(document.documentElement.lang, { dateStyle: "medium", timeStyle: "short" });
  document.querySelectorAll("time").forEach((time) => { time.textContent = format.format(new Date(time.dateTime)); });
}

function complain(place, text) {
  const problem = place.querySelector(".problem");
  problem.textContent = text;
  if (text) {
    problem.scrollIntoView({ block: "nearest" });
  }
}

/** A proxy refuses with a whole page, or with nothing. @param {XMLHttpRequest} sent */
function reasonOf(sent) {
  const { status, responseText } = sent;
  const isSentence = responseText && !sent.getResponseHeader("Content-Type")?.includes("html");
  if (isSentence && (status < 500 || status === 507)) {
    return responseText;
  }
  return status === 0 ? texts.offline : status === 413 ? document.body.dataset.tooLarge : texts.unavailable;
}

/** Never fails. It uses XMLHttpRequest, since fetch reports no progress. */
function request(method, url, body, onProgress = null) {
  return new Promise((resolve) => {
    const sent = new XMLHttpRequest();
    sent.upload.onprogress = onProgress;
    sent.onloadend = () => {
      const { status } = sent;
      const ok = status >= 200 && status < 300;
      resolve({ status, ok, text: ok ? sent.responseText : reasonOf(sent) });
    };
    sent.open(method, url);
    sent.send(body);
  });
}

function renew(html, scrolls, keepsResult) {
  const page = new DOMParser().parseFromString(html, "text/html");
  for (const [id, before] of received) {
    const fresh = page.getElementById(id);
    if (fresh.innerHTML !== before && !(keepsResult && id === "result")) {
      received.set(id, fresh.innerHTML);
      document.getElementById(id).replaceChildren(...fresh.childNodes);
      if (scrolls && id === "result") {
        result.scrollIntoView();
      }
    }
  }
  showTimes();
}

/** Shows news, ever less often. A form stays as it is, so that nothing typed is lost. It ends when it is started again. */
let following = 0;
async function follow(afterAction) {
  const own = ++following;
  let pause = afterAction ? 0 : FIRST_PAUSE;
  let looks = LAST_LOOKS;
  while (looks > 0) {
    await new Promise((resume) => setTimeout(resume, pause));
    pause = Math.min(MAX_PAUSE, Math.max(FIRST_PAUSE, pause * 1.25));
    const keepsResult = received.get("result") !== "" && result.querySelector("form:not(#corrected form), #corrected[open]") !== null;
    const answer = await request("GET", address + (keepsResult ? "?file=" : location.search));
    if (own !== following) {
      return;
    }
    if (answer.status === 410) {
      location.reload();
    } else if (answer.ok) {
      renew(answer.text, afterAction, keepsResult);
      looks = document.querySelector(keepsResult ? "#changing" : "#changing, .outcome.asking") ? LAST_LOOKS : looks - 1;
    }
  }
}

function openResult(parameters) {
  result.querySelectorAll("form").forEach((form) => form.toggleAttribute("inert", true));
  received.set("result", "");
  history.replaceState(null, "", `?${new URLSearchParams(parameters)}`);
  follow(true);
}

/** Resolves to "keep", "replace" or nothing. */
function askAboutName(question) {
  const dialog = document.getElementById("same");
  document.getElementById("same-text").textContent = question;
  dialog.returnValue = "";
  dialog.showModal();
  return new Promise((resolve) => dialog.addEventListener("close", () => resolve(dialog.returnValue), { once: true }));
}

/** Returns what went wrong, if anything. */
async function upload(file, same = "") {
  const url = `${address}/upload?${new URLSearchParams({ name: file.name, bytes: file.size, same })}`;
  progress.textContent = `${texts.sending} ${file.name} …`;
  let answer = await request("POST", url);
  if (answer.ok) {
    answer = await request("PUT", url, file, ({ loaded }) => {
      progress.textContent = `${texts.sending} ${file.name}: ${Math.floor(100 * loaded / file.size)} %`;
    });
  }
  progress.textContent = answer.ok && !answer.text ? `${texts.sent} ${file.name}` : "";
  if (answer.status === 409) {
    const choice = await askAboutName(answer.text);
    return choice && upload(file, choice);
  }
  if (answer.ok) {
    openResult(answer.text ? { file: answer.text } : {});
  }
  return answer.ok ? "" : answer.text;
}

async function uploadAll(files) {
  const problems = [];
  chosen.disabled = true;
  complain(drop, "");
  for (const file of files) {
    const problem = await upload(file);
    if (problem) {
      problems.push(files.length > 1 ? `${file.name}: ${problem}` : problem);
    }
  }
  complain(drop, problems.join("\n"));
  chosen.disabled = false;
  chosen.value = ""; // the same file may be chosen again
}

chosen.addEventListener("change", () => uploadAll([...chosen.files]));
for (const kind of ["dragover", "dragleave", "drop"]) {
  document.addEventListener(kind, (event) => {
    event.preventDefault();
    drop.classList.toggle("over", kind === "dragover");
    if (kind === "drop" && !chosen.disabled) {
      uploadAll([...event.dataTransfer.files]);
    }
  });
}

function cellsOf(form, selector) {
  return [...form.querySelectorAll(selector)].map((field) => {
    const { line, row } = field.closest("[data-row]").dataset;
    const text = field.dataset.crlf === "true" ? field.value.replaceAll("\n", "\r\n") : field.value;
    return { line: Number(line), row: Number(row), column: field.dataset.column, text };
  });
}

result.addEventListener("input", ({ target }) => target.classList.toggle("changed", target.value !== target.defaultValue));
result.addEventListener("submit", async (event) => {
  event.preventDefault();
  const form = event.target;
  const cells = cellsOf(form, event.submitter?.value === "undo" ? "[data-column]" : ".changed");
  if (form.querySelector("[data-column]") && cells.length === 0) {
    complain(form, texts.unchanged);
    return;
  }
  if (form.dataset.confirm && !confirm(form.dataset.confirm)) {
    return;
  }
  form.toggleAttribute("inert", true);
  const answer = await request("POST", form.action, new URLSearchParams({ cells: JSON.stringify(cells), choice: event.submitter?.value ?? "" }));
  form.toggleAttribute("inert", false);
  complain(form, answer.ok ? "" : answer.text);
  if (answer.ok) {
    const { file, key } = form.closest(".outcome").dataset;
    openResult({ file, after: key });
  }
});

// A phone stops the page while its owner is in another app.
document.addEventListener("visibilitychange", () => document.hidden || follow(false));
showTimes();
follow(false);
