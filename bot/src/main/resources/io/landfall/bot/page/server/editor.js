"use strict";
// The editor of a contract. Each element with data-set stands for an attribute; only those that changed are sent.
// The page of a proposal has some of its controls, and saves without a check: a proposal changes no rows.
{
  const form = document.getElementById("editor");
  const [check, save, preview, accept] = ["check", "save", "preview", "accept"].map((id) => document.getElementById(id));
  const isProposal = !check;
  const all = (selector, within = form) => [...within.querySelectorAll(selector)];
  const field = (within, attribute) => within.querySelector(`[data-set=${attribute}]`);
  const member = (within, name) => within.querySelector(`[data-member=${name}]`);
  const split = (text, separator) => text.split(separator).map((item) => item.trim()).filter(Boolean);
  const plain = (control) => (control.type === "checkbox" ? control.checked : control.value.trim());
  const members = (within) => Object.fromEntries(all("[data-member]", within).map((each) => [each.dataset.member, plain(each)]));
  const isNumeric = (type) => /^(integer|decimal|number)/.test(type);
  const decimalSign = (0.5).toLocaleString(document.documentElement.lang)[1];
  const LIMITS = "[data-set=minimum], [data-set=maximum]";

  /** The glob for a whole word of a file's name: "Омск" is not in Томск.csv, nor "Shop 1" in Shop 12.csv. */
  function wordGlob(word) {
    const border = (end) => (/\d/.test(end) ? "[!0-9]" : "[!a-zа-яё]");
    return `{,*${border(word[0])}}${word.replaceAll(" ", "?")}${border(word.at(-1))}*`;
  }

  /** People write a part of a file's name as it is, a whole word in quotes, or a glob. */
  function globOf(written) {
    if (/^".+"$/.test(written)) {
      return wordGlob(written.slice(1, -1));
    }
    return /[*?{[]/.test(written) ? written : `*${written}*`;
  }

  /** The reverse of globOf. */
  function writtenGlob(glob) {
    const word = glob.replace(/^.*\}|\[[^[]*$/g, "").replaceAll("?", " ");
    return [`"${word}"`, glob.slice(1, -1)].find((written) => written && globOf(written) === glob) ?? glob;
  }

  const CYRILLIC = "абвгдеёжзийклмнопрстуфхцчшщъыьэюя";
  const LATIN = "a,b,v,g,d,e,e,zh,z,i,y,k,l,m,n,o,p,r,s,t,u,f,kh,ts,ch,sh,shch,,y,,e,yu,ya".split(",");

  /** A sender whose files have their name, also in Latin letters. A number or a single letter could be anything there. */
  function namedSender(name) {
    const word = name.toLowerCase().replace(/[^\p{L}\p{M}\p{N}]/gu, " ").trim().replace(/ {2,}/g, "*");
    const latin = [...word].map((letter) => LATIN[CYRILLIC.indexOf(letter)] ?? letter).join("");
    return { name, files: word.length > 1 && /\p{L}/u.test(word) ? [...new Set([word, latin])].map(wordGlob) : undefined };
  }

  /** The names in a list: its lines, the first words in each row of a pasted table, or the items of its only line. */
  function listedNames(list) {
    const lines = split(list.normalize(), "\n");
    const nameIn = (line) => line.split("\t").find((cell) => /\p{L}/u.test(cell)) ?? line.split("\t")[0];
    const items = lines.length === 1 ? split(lines[0], /[,;\t]/) : lines.map(nameIn);
    return items.map((item) => item.replace(/^(\d+[.)]|[-–•])\s+|[,;\s]+$/g, "")).filter(Boolean);
  }

  /** Those who have a card, and those of the list who have none. */
  function senders(within) {
    const found = all("[data-sender]", within).map(sender);
    for (const name of listedNames(within.querySelector("#sender-list").value)) {
      if (!found.some((other) => other.name.toLowerCase() === name.toLowerCase())) {
        found.push(namedSender(name));
      }
    }
    return found;
  }

  /** What the page has no field for, such as the folder, stays as it was. */
  function sender(card) {
    const before = JSON.parse(card.dataset.sender);
    const { name, files, column, test, text, expected, from, until, mergeInto } = members(card);
    const globs = split(files, ";").map(globOf);
    const patterns = files === member(card, "files").defaultValue ? before.files : globs;
    return {
      ...before,
      name,
      id: before.id ?? (name === before.name ? undefined : before.name),
      files: files ? patterns : undefined,
      column: column || undefined,
      startsWith: undefined,
      equalTo: undefined,
      [test]: text || undefined,
      expected: expected ? undefined : false,
      from: from || undefined,
      until: until || undefined,
      mergeInto: mergeInto || undefined,
    };
  }

  const relation = field(form, "series");
  const defaultScope = (kind) => (kind === "snapshots" ? "snapshot" : "dataset");

  /** Without its defaults, and without what its kind can't have. */
  function series() {
    const { kind, complete, keyScope, date, dateColumn } = members(relation);
    return kind && {
      kind,
      complete: (kind === "overlapping" && complete) || undefined,
      keyScope: keyScope === defaultScope(kind) ? undefined : keyScope,
      date: date === "modified" ? undefined : date,
      dateColumn: dateColumn && date !== "rows" ? relation.dataset.dateColumn : undefined,
    };
  }

  function showSeries() {
    const { kind, date, keyScope } = members(relation);
    if (keyScope === defaultScope(relation.dataset.shown ?? kind)) {
      member(relation, "keyScope").value = defaultScope(kind);
    }
    relation.dataset.shown = kind;
    const hasKey = all("[data-set=key] :checked").length > 0;
    Object.entries({ date: kind, keyScope: kind && hasKey, complete: kind === "overlapping", dateColumn: kind && date !== "rows" })
      .forEach(([name, isShown]) => { member(relation, name).parentElement.hidden = !isShown; });
    all("[data-about]", relation).forEach((hint) => { hint.hidden = hint.dataset.about !== kind; });
  }

  function fixedForm(card) {
    const by = all("input:checked", card).map((box) => box.value);
    const { lines, months, formulas = "", headlineLine, headlineColumn, assumed } = members(card);
    const headline = headlineLine || headlineColumn ? { line: headlineLine || undefined, column: headlineColumn || undefined } : undefined;
    const having = (rule) => all("[data-line]", card).filter((choice) => choice.value === rule).map((choice) => choice.dataset.line);
    const rules = { first: having("first"), last: having("last"), averaged: having("averaged"), unsummed: having("unsummed") };
    const unconfirmed = assumed ? { assumed: JSON.parse(assumed) } : {};
    return by.length ? { by, lines: split(lines, "\n"), months: Number(months), formulas: split(formulas, "\n"), headline, ...rules, ...unconfirmed } : "";
  }

  // A column is summarised in one way.
  const SUMMARIES = "[data-set=sums] input, [data-set=first] input, [data-set=last] input, [data-set=averaged] input";
  form.addEventListener("click", ({ target }) => {
    if (target.matches(SUMMARIES)) {
      all(SUMMARIES).filter((box) => box !== target && box.value === target.value).forEach((box) => { box.checked = false; });
    }
  });

  function recording(card) {
    const { recording: isChosen, time, date, unit, rate } = members(card);
    return isChosen && (time ? { time, date, unit } : { rate: rate.replace(decimalSign, ".") || "0" });
  }

  function valueOf(element) {
    switch (element.dataset.set) {
      case "senders":
        return senders(element);
      case "series":
        return series();
      case "fixed-form":
        return fixedForm(element);
      case "recording":
        return recording(element);
      case "expected":
        return members(element).every && members(element);
      case "rules":
      case "replacements":
        return all(":checked", element).map((box) => JSON.parse(box.value));
      case "sums":
      case "first":
      case "last":
      case "averaged":
      case "key":
        return all(":checked", element).map((box) => box.value);
      default:
        if (element.matches("[data-numeric]")) {
          return element.value.replace(/\s/g, "").replace(decimalSign, ".");
        }
        return element.matches("textarea") ? split(element.value, "\n") : plain(element);
    }
  }

  const initial = new WeakMap();
  function remember(elements) {
    elements.forEach((element) => initial.set(element, JSON.stringify(valueOf(element))));
  }

  const isChanged = (element) => JSON.stringify(valueOf(element)) !== initial.get(element);

  function changes(further = []) {
    const columnOf = (element) => element.closest("[data-column]")?.dataset.column;
    const dropped = all("[data-drop]:checked").map(columnOf);
    const changed = all("[data-set]")
      .filter((element) => !element.closest("[hidden]") && !dropped.includes(columnOf(element)))
      .filter(isChanged)
      .map((element) => ({ column: columnOf(element), set: element.dataset.set, to: valueOf(element) }));
    return JSON.stringify([...dropped.map((column) => ({ column, set: "header", to: "" })), ...changed, ...further]);
  }

  /** Shows the fields that the column's type has. Limits and format of another kind of type are cleared. */
  function showType(column) {
    const { value: type, selectedOptions } = field(column, "type");
    const kind = isNumeric(type) ? "number" : type;
    if ((column.dataset.kind ?? kind) !== kind) {
      all(`${LIMITS}, [data-set=format]`, column).forEach((input) => {
        input.value = "";
        initial.delete(input);
      });
    }
    column.dataset.kind = kind;
    column.querySelector("summary small").textContent = selectedOptions[0].text;
    all("[data-for]", column).forEach((label) => { label.hidden = !type.match(label.dataset.for); });
    all(LIMITS, column).forEach((input) => {
      input.type = type === "date" ? "date" : "text";
      input.placeholder = { time: "06:30", timestamp: "2026-01-31T06:30" }[type] ?? "";
      if (input.toggleAttribute("data-numeric", isNumeric(type))) {
        input.value = input.value.replace(".", decimalSign);
      }
    });
  }

  /** What was entered, for the sentences that would otherwise still say that there is none. */
  const ENTERED = {
    key: (sentence) => all(":checked", sentence).map((box) => box.parentElement.textContent),
    senders: (sentence) => senders(sentence).map(({ name }) => name),
    expected: (sentence) => all("[data-member=every] :checked", sentence).map((option) => option.text),
  };

  function showSentence(sentence) {
    const isEdited = sentence.classList.toggle("changed", all("[data-set]", sentence).some(isChanged));
    const words = (isEdited && ENTERED[sentence.id]?.(sentence).filter(Boolean).join(", ")) || "";
    sentence.querySelector(".entered").hidden = !words;
    sentence.querySelector(".entered bdi").textContent = words;
  }

  /** Only what was checked can be saved. */
  function needsCheck() {
    preview.hidden = true;
    showSeries();
    const [every, ...times] = all("[data-member]", field(form, "expected"));
    times.forEach((control) => { control.parentElement.hidden = control.disabled = !every.value; });
    if (isProposal) {
      document.getElementById("unsaved").hidden = changes() === "[]";
      all(".sentence").forEach(showSentence);
      return;
    }
    check.hidden = false;
    save.hidden = true;
    for (const box of all("[data-set=sums] input")) {
      box.parentElement.hidden = form.querySelector(`[data-column="${box.value}"]`).dataset.kind !== "number";
    }
  }

  /** A new column can be chosen wherever the others can. */
  function offer(column) {
    const name = column.dataset.column;
    for (const list of all("fieldset .switches")) {
      let label = list.querySelector(`[value="${name}"]`)?.parentElement;
      if (!label) {
        label = list.appendChild(list.firstElementChild.cloneNode(true));
        Object.assign(label.control, { value: name, checked: false });
      }
      label.lastElementChild.textContent = field(column, "header").value;
    }
  }

  let added = 0;
  function add(template) {
    const item = template.content.firstElementChild.cloneNode(true);
    template.before(item);
    if (item.dataset.column) {
      item.dataset.column = `+${++added}`;
      showType(item);
      remember(all("[data-set]", item));
    }
    item.querySelector("input").focus();
  }

  form.addEventListener("click", ({ target }) => {
    if (target.matches("[data-add]")) {
      add(target.previousElementSibling);
      needsCheck();
    } else if (target.matches("[data-remove]")) {
      const item = target.closest("[data-column], [data-sender]");
      all(`fieldset [value="${item.dataset.column ?? ""}"]`).forEach((box) => box.parentElement.remove());
      item.parentElement.querySelector("[data-add]").focus();
      item.remove();
      needsCheck();
    }
  });

  for (const kind of ["input", "change"]) {
    form.addEventListener(kind, ({ target }) => {
      if (target.matches("[data-set=type]")) {
        showType(target.closest("[data-column]"));
      } else if (target.matches("[data-column^='+'] [data-set=header]")) {
        offer(target.closest("[data-column]"));
      }
      needsCheck();
    });
  }
  form.addEventListener("invalid", ({ target }) => {
    all("details").filter((part) => part.contains(target)).forEach((part) => { part.open = true; });
  }, true);

  const result = preview.querySelector("p");
  function show(text, bad = false) {
    result.textContent = text;
    result.classList.toggle("bad", bad);
    preview.scrollIntoView({ block: isProposal ? "nearest" : "start" });
  }

  async function send(button, verb, values) {
    button.disabled = true;
    const isDone = await command(`${form.dataset.address}/${verb}`, new URLSearchParams(values), show);
    button.disabled = false;
    return isDone;
  }

  /** A name that was typed is saved too, since the page may be loaded again. */
  function saveProposal() {
    const title = accept.elements.title;
    const renamed = plain(title) && title.value !== title.defaultValue ? [{ set: "title", to: plain(title) }] : [];
    preview.hidden = false;
    show(result.dataset.wait);
    return send(save, "edit", { changes: changes(renamed) });
  }

  /** Holds the acceptance back until the changes are saved; page.js then sends it. */
  async function saveBeforeAccepting(event) {
    if (changes() === "[]") {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
    if (save.disabled || !form.reportValidity()) {
      return;
    }
    const sent = changes();
    if (await saveProposal() && sent === changes()) {
      remember(all("[data-set]"));
      accept.requestSubmit();
    }
  }

  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (isProposal) {
      if (await saveProposal()) {
        location.reload();
      }
      return;
    }
    const checked = changes();
    preview.hidden = false;
    preview.focus();
    show(result.dataset.wait);
    if (await send(check, "try", { changes: checked }) && checked === changes()) {
      preview.hidden = false;
      check.hidden = true;
      save.hidden = false;
    }
  });

  save.addEventListener("click", async () => {
    if (!isProposal && await send(save, "edit", { changes: changes(), contractSha256: form.dataset.contract })) {
      location.assign(`${form.dataset.address}?saved=true`);
    }
  });

  const zone = member(form, "zone");
  const zones = new Set([zone?.value || new Intl.DateTimeFormat().resolvedOptions().timeZone, ...Intl.supportedValuesOf("timeZone")]);
  zone?.replaceChildren(...[...zones].map((name) => new Option(name)));
  all("[data-column]").forEach(showType);
  for (const card of all("[data-sender]")) {
    member(card, "files").defaultValue = [JSON.parse(card.dataset.sender).files ?? []].flat().map(writtenGlob).join("; ");
  }
  remember(all("[data-set]"));
  needsCheck();

  /** Follows a proposal that is drafted again as more files come, and asks for its figures. */
  const calculated = new WeakSet();
  async function follow() {
    if (save.disabled || accept.querySelector("button").disabled) {
      return; // it is being saved or accepted
    }
    const now = document.querySelector("[data-proposal]")?.dataset.proposal;
    if (now && now !== form.dataset.contract && changes() === "[]") {
      location.reload();
      return;
    }
    const waiting = document.querySelector("[data-forecast]");
    if (waiting && !calculated.has(waiting)) {
      calculated.add(waiting);
      if (await command(waiting.dataset.forecast, undefined, (text, bad) => { waiting.textContent = bad ? text : waiting.textContent; })) {
        refresh();
      }
    }
  }
  if (isProposal) {
    accept.addEventListener("submit", saveBeforeAccepting);
    accept.addEventListener("done", () => document.removeEventListener("renewed", follow));
    form.querySelector("#senders").addEventListener("toggle", ({ target }) => target.open && form.querySelector("#sender-list").focus());
    document.addEventListener("renewed", follow);
    follow();
  }

  // The page of a file proposes a wider type in the address.
  const asked = new URLSearchParams(location.search);
  const narrow = all("[data-column]").find((column) =>
    ["header", "title", "aliases"].flatMap((name) => valueOf(field(column, name))).includes(asked.get("column")));
  if (narrow && [...field(narrow, "type").options].some((option) => option.value === asked.get("type"))) {
    narrow.open = true;
    field(narrow, "type").value = asked.get("type");
    showType(narrow);
    form.requestSubmit();
  }

  if (!isProposal && asked.has("series") && !series()) {
    member(relation, "kind").value = relation.dataset.proposed;
    needsCheck();
    form.requestSubmit();
  }
}
