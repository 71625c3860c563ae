// Tries a small form on the last file, and shows its values or its mistake.
import { Chart } from "./chart.js";
import { dataOf, fieldsOf, find } from "./elements.js";

/**
 * @typedef {{status: number, text: string, element?: HTMLElement}} Answer
 * @typedef {{formula: string, offset: number, length: number, message: string, isOwn: boolean, readings: string[]}} Mistake
 * @typedef {{title: string, panel: number, points: {at: number, min: number, max: number}[]}} Curve
 * @typedef {{curves: Curve[], panels: Parameters<Chart["draw"]>[2], phases: import("./chart-limits.js").Phase[]}} Drawing
 * @typedef {{summary: string, parameters?: Record<string, string>, type?: string, mistake?: Mistake, drawing?: Drawing}} Preview see ShownPreview.java
 */

/** The worker has not answered yet; the same request waits again. */
const PENDING = 202;

/** Asks for one preview at a time, so that typing builds no queue in the worker. */
export class Previews {
  /** Of the last file. @type {Record<string, string> | undefined} */
  parameters;
  /** @type {Promise<Answer & {preview?: Preview} | undefined>} */
  #queue = Promise.resolve(undefined);
  #post;

  /** @param {(fields: URLSearchParams) => Promise<Answer>} post */
  constructor(post) {
    this.#post = post;
  }

  /**
   * @param {URLSearchParams} fields
   * @param {() => boolean} isWanted if not, nothing is sent when its turn comes
   * @returns {Promise<Answer & {preview?: Preview} | undefined>}
   */
  ask(fields, isWanted) {
    const turn = async () => {
      const answer = isWanted() ? await this.#post(fields) : undefined;
      const preview = answer?.element && JSON.parse(dataOf(answer.element).preview);
      this.parameters = preview?.parameters ?? this.parameters;
      return answer && { ...answer, preview };
    };
    this.#queue = this.#queue.then(turn, turn);
    return this.#queue;
  }

  /** Waits for the worker as long as it takes. @param {URLSearchParams} fields @returns {Promise<Answer & {preview?: Preview}>} */
  async settled(fields) {
    const answer = await this.ask(fields, () => true);
    return answer && answer.status !== PENDING ? answer : this.settled(fields);
  }

  /** Any preview brings them, so this tries a rule that always holds. */
  findParameters() {
    this.ask(new URLSearchParams({ kind: "rule", formula: "1 = 1" }), () => !this.parameters);
  }
}

/** The preview of one open form. */
export class PreviewPane {
  /** What was asked since the last input. @type {Promise<Preview | undefined> | undefined} */
  #current;
  #inputs = 0;
  /** @type {Chart | undefined} */
  #chart;

  /** @param {HTMLFormElement} form @param {Previews} previews */
  constructor(form, previews) {
    this.form = form;
    this.previews = previews;
    this.root = find(form, ".trial", HTMLElement);
    this.status = find(form, ".trial > [role=status]", HTMLElement);
    this.outcome = find(form, ".outcome", HTMLElement);
    this.refusal = find(form, "#refusal", HTMLElement);
  }

  markOutdated() {
    this.#inputs++;
    this.#current = undefined;
    this.root.ariaBusy = "true";
  }

  close() {
    this.markOutdated();
    this.#chart?.close();
  }

  /** Shows the preview of the form as it is now. */
  update() {
    this.#current ??= this.#load(this.#inputs);
    return this.#current;
  }

  /** @param {number} inputs @returns {Promise<Preview | undefined>} */
  async #load(inputs) {
    const isWanted = () => inputs === this.#inputs;
    if (this.form.querySelector(":invalid")) {
      this.#show({ text: dataOf(this.status).incomplete });
      return undefined;
    }
    const answer = await this.previews.ask(fieldsOf(this.form), isWanted);
    if (isWanted() && answer?.status === PENDING) {
      this.status.textContent = answer.text;
      return this.#load(inputs);
    }
    if (answer && isWanted()) {
      this.#show(answer);
      if (!answer.preview || answer.preview.mistake?.formula === "") {
        this.#current = undefined; // a timeout or a lost connection may not happen again
      }
    }
    return answer?.preview;
  }

  /** @param {{text: string, element?: HTMLElement, preview?: Preview}} answer */
  #show({ text, element, preview }) {
    this.root.ariaBusy = "false";
    this.#chart?.close();
    this.outcome.replaceChildren(element ?? "");
    this.#chart = preview?.drawing && this.#draw(preview.drawing);
    this.status.textContent = preview?.summary ?? text;
    this.form.querySelectorAll(".mistake").forEach((line) => line.replaceChildren());
    this.form.querySelectorAll("textarea").forEach((field) => { field.ariaInvalid = null; });
    if (preview?.mistake) {
      this.#mark(preview.mistake);
    }
  }

  /** @param {Mistake} mistake @returns {HTMLTextAreaElement | undefined} */
  #fieldOf(mistake) {
    return [...this.form.querySelectorAll("textarea")].find((field) => mistake.formula && field.value.trim() === mistake.formula);
  }

  /** Repeats the formula below its field, with the place marked. If it has two readings, a button writes each. @param {Mistake} mistake */
  #mark(mistake) {
    const { formula, offset, length, message, readings } = mistake;
    const field = this.#fieldOf(mistake);
    const [code, mark] = ["code", "mark"].map((name) => document.createElement(name));
    mark.textContent = formula.slice(offset, offset + length) || " ";
    code.append(formula.slice(0, offset), mark, formula.slice(offset + length));
    field?.setAttribute("aria-invalid", "true");
    const buttons = readings.map((textContent) => Object.assign(document.createElement("button"), { type: "button", textContent }));
    buttons.forEach((button) => button.addEventListener("click", () => {
      field?.focus();
      field?.setRangeText(button.textContent, 0, field.value.length, "end");
      this.form.dispatchEvent(new Event("input"));
    }));
    (field?.closest(".formula")?.querySelector(".mistake") ?? this.refusal).append(buttons.length > 0 ? "" : formula && code, message, ...buttons);
  }

  /** @param {Mistake} mistake */
  selectMistake(mistake) {
    const field = this.#fieldOf(mistake);
    if (field) {
      const start = field.value.indexOf(mistake.formula) + mistake.offset;
      field.focus();
      field.setSelectionRange(start, start + mistake.length);
    } else {
      this.refusal.scrollIntoView({ block: "center" });
    }
  }

  /** @param {Drawing} drawing */
  #draw({ curves, panels, phases }) {
    const points = curves
      .flatMap((curve) => curve.points.map(({ at, min, max }) =>
        ({ line: curve.title, x: at, extremes: panels.map((panel, place) => (place === curve.panel ? [min, max] : [])) })))
      .sort((one, other) => one.x - other.x);
    const lines = [...new Set(curves.map((curve) => curve.title))].map((title) => ({ value: title, title }));
    const draw = () => chart.draw({ from: points[0].x, to: points[points.length - 1].x }, points, panels, lines, phases);
    const chart = new Chart(this.outcome.querySelector(".chart"), draw); // the points are thinned, so a zoom would show no more
    draw();
    return chart;
  }
}
