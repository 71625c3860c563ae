// Usual units, and the formulas that convert between them.

/** @typedef {{id: string, symbol: string, spellings: string[], quantity: number, size: number, zero: number}} Unit */

/** Case is kept: mW is not MW. @param {string} text */
const plain = (text) => text.normalize("NFKC").replace(/[\s.·*^-]/g, "");

/** @param {string} table that of Units.java @returns {Unit[]} */
export function unitsIn(table) {
  /** @type {[spellings: string, size: number, zero?: number][][]} */
  const quantities = JSON.parse(table);
  return quantities.flatMap((units, quantity) => units.map(([names, size, zero = 0], place) => ({
    id: `${quantity}.${place}`,
    symbol: names.split("|")[document.documentElement.lang === "ru" ? 1 : 0],
    spellings: names.split("|").map(plain),
    quantity,
    size,
    zero,
  })));
}

/** The unit with a spelling; none if that can mean two, as g does. @param {Unit[]} units @param {string} text @returns {Unit | undefined} */
export function unitOf(units, text) {
  const found = units.filter((unit) => unit.spellings.includes(plain(text)));
  return found.length === 1 ? found[0] : undefined;
}

/**
 * Multiplies or divides, whichever has the shorter number: `[IAS] / 3.6`.
 * @param {string} reference a column in brackets
 * @param {Unit} from
 * @param {Unit} to
 */
export function conversion(reference, from, to) {
  const [factor, divisor] = [from.size / to.size, to.size / from.size].map((ratio) => String(Number(ratio.toPrecision(12))));
  const scale = factor === "1" ? "" : factor.length <= divisor.length ? ` * ${factor}` : ` / ${divisor}`;
  const shifted = from.zero ? `${reference} - ${from.zero}` : reference;
  return `${from.zero && scale ? `(${shifted})` : shifted}${scale}${to.zero ? ` + ${to.zero}` : ""}`;
}
