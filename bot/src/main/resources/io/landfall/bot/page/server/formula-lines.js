// Formulas, phases and limits that are typed as lines. Each becomes the fields of its small form, and is previewed and applied like that form.
import { dataOf, find } from "./elements.js";
import { withoutUnit } from "./formula-forms.js";

/**
 * @typedef {object} Item
 * @property {string[]} lines those that it was read from
 * @property {string[][]} fields
 * @property {string} [channel] of a limit, as it is written; it may be a column that an earlier line adds
 */

const NAME = String.raw`\[(?:[^\]]|\]\])+\]`;
const AT_MOST = "(?:<=|≤)";
const BOUND = '[^<>=≤≥;"«“]+?';

/** `[Load] <= 45; "taxi"`, `[Load] >= 0` or `-1 <= [Load] <= 2` */
const LIMIT = new RegExp(String.raw`^(?:(?<from>${BOUND})\s*${AT_MOST}\s*)??(?<channel>${NAME})\s*`
  + String.raw`(?:${AT_MOST}\s*(?<to>${BOUND})|(?:>=|≥)\s*(?<least>${BOUND}))?\s*(?:;?\s*["«“](?<phase>.+)["»”])?$`);

/** `Power, kW = [U] * [I] / 1000` */
const FORMULA = /^\[?(?<title>[^=:<>≤≥[\]]+?)(?:,\s+(?<unit>[^=:<>≤≥,[\]]+?))?\]?\s*=\s*(?<formula>.+)$/;

/** `flight: [Height] > 5`; the last phase needs no condition. */
const PHASE = /^(?<phase>[^=:<>≤≥[\]]+?)\s*:\s*(?<when>.*)$/;

/** @param {string} line @returns {Item | undefined} */
function itemOf(line) {
  const limit = LIMIT.exec(line)?.groups;
  if (limit && (limit.from || limit.to || limit.least) && !(limit.from && limit.least)) {
    const { from, to = "", least = "", channel, phase = "" } = limit;
    return { lines: [line], channel, fields: Object.entries({ kind: "limit", atLeast: from ?? least, atMost: to, phase }) };
  }
  const { title, unit = "", formula } = FORMULA.exec(line)?.groups ?? {};
  return title ? { lines: [line], fields: Object.entries({ kind: "formula", title, unit, formula }) } : undefined;
}

/**
 * The items in their order, or the first line that is none. All phases are one item, at the place of the first.
 * @param {string[]} lines
 * @param {Record<string, string>} ofPhases the fields that all phases share
 * @returns {Item[] | string}
 */
function itemsIn(lines, ofPhases) {
  /** @type {Item} */
  const phases = { lines: [], fields: Object.entries({ kind: "phases", ...ofPhases }) };
  /** @type {Set<Item>} */
  const items = new Set();
  for (const line of lines) {
    const phase = PHASE.exec(line)?.groups;
    const item = phase ? phases : itemOf(line);
    if (!item) {
      return line;
    }
    if (phase) {
      phases.lines.push(line);
      phases.fields.push(["was", ""], ["phase", phase.phase], ["when", phase.when]);
    }
    items.add(item);
  }
  return [...items];
}

/**
 * Returns the line and the reason if the item is refused.
 * @param {Item} item
 * @param {Record<string, string>} words
 * @param {import("./formula-dialog.js").Surroundings} surroundings
 * @returns {Promise<string[] | undefined>}
 */
async function apply({ lines, fields, channel }, words, { page, previews, step }) {
  const sent = new URLSearchParams(fields);
  if (channel) {
    /** @type {import("./formula-completion.js").Vocabulary} */
    const { columns } = JSON.parse(dataOf(find(page, "#items", HTMLElement)).vocabulary);
    const bare = columns.filter((each) => `[${withoutUnit(each.label)}]` === channel);
    const column = columns.find(({ text }) => text === channel) ?? (bare.length === 1 ? bare[0] : undefined);
    if (!column?.name) {
      return [lines[0], words.unknown];
    }
    sent.set("column", column.name);
  } else if (sent.get("kind") === "phases" && page.querySelector("#phases li")) {
    return [lines[0], words.second];
  } else {
    const { preview, text } = await previews.settled(sent);
    const mistake = preview?.mistake;
    if (!preview || mistake?.isOwn) {
      return [lines.find((line) => mistake?.formula && line.endsWith(mistake.formula)) ?? lines[0], mistake?.message ?? text];
    }
    sent.set("inferred", preview.type ?? "");
  }
  const reason = await step(sent);
  return reason === undefined ? undefined : [lines[0], reason];
}

/**
 * Applies the lines of a form from the top, and takes each out of its field. At the first that is refused, it returns why.
 * @param {HTMLFormElement} form
 * @param {import("./formula-dialog.js").Surroundings} surroundings
 * @returns {Promise<string | undefined>}
 */
export async function applyLines(form, surroundings) {
  const field = find(form, "[name=lines]", HTMLTextAreaElement);
  const progress = find(form, "#progress", HTMLElement);
  const words = dataOf(field);
  const refusal = (/** @type {string[]} */ [line, reason]) => {
    const start = field.value.indexOf(line);
    field.focus();
    field.setSelectionRange(start, start + line.length);
    return `${line}\n${reason}`;
  };
  const lines = field.value.split("\n").map((line) => line.trim()).filter(Boolean);
  const items = itemsIn(lines, { title: words.phases, seconds: find(form, "[name=seconds]", HTMLInputElement).value });
  if (typeof items === "string") {
    return refusal([items, words.unreadable]);
  }
  for (const [done, item] of items.entries()) {
    progress.textContent = `${item.lines[0]} – ${words.working}`;
    field.readOnly = true;
    const refused = await apply(item, words, surroundings).finally(() => { field.readOnly = false; });
    progress.textContent = done > 0 ? words.applied : "";
    if (refused || !form.isConnected) {
      return refused && refusal(refused);
    }
    item.lines.forEach((line) => lines.splice(lines.indexOf(line), 1));
    field.value = lines.join("\n");
  }
  return undefined;
}
