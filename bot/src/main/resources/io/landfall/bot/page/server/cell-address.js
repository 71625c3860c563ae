// Areas of a sheet as spreadsheets write them: B3, A5:F20, the rows 3:4, the columns B:E.
/** @typedef {import("./grid.js").Area} Area */

const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";

/** @param {number} index from 0 @returns {string} */
export const columnName = (index) => (index < 0 ? "" : columnName(Math.floor(index / LETTERS.length) - 1) + LETTERS[index % LETTERS.length]);

/** @param {string} name */
const columnIndex = (name) => [...name].reduce((sum, letter) => sum * LETTERS.length + LETTERS.indexOf(letter) + 1, 0) - 1;

/** @param {Area} area */
export function addressOf({ rows, columns }) {
  const corners = [0, 1].map((end) => columnName(columns[end] ?? -1) + (rows[end] ?? ""));
  return [...new Set(corners)].join(":");
}

/** @param {string} address @returns {Area | undefined} */
export function areaOf(address) {
  const match = /^([A-Z]{0,3})([1-9]\d{0,9}|)(?:[:-]([A-Z]{0,3})([1-9]\d{0,9}|))?$/.exec(address.replace(/\s/g, "").toUpperCase());
  const [, left = "", top = "", right = left, bottom = top] = match ?? [];
  if (!(left || top) || !left !== !right || !top !== !bottom) {
    return undefined;
  }
  const ordered = (/** @type {number[]} */ ends) => ends.sort((one, other) => one - other);
  return { rows: top ? ordered([top, bottom].map(Number)) : [], columns: left ? ordered([left, right].map(columnIndex)) : [] };
}
