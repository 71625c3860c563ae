// Draws the points of Series.java: a panel for each channel, with a common time axis and cursor.
// @ts-nocheck: it is excluded in tsconfig.json, but checked scripts import it
import uPlot from "/assets/uplot/script.js";
import { PHASE_HEIGHT, paintLimits, paintPhases } from "/assets/chart-limits.js";

/** @import { Limit, Phase, Span } from "/assets/chart-limits.js" */

const HEIGHT = 170;
const DAY = 86400;

/** A line is interrupted where it has no value for so many of its usual steps. */
const GAP_STEPS = 10;

const language = document.documentElement.lang;
const exact = new Intl.NumberFormat(language, { maximumSignificantDigits: 12 });
const compact = new Intl.NumberFormat(language, { notation: "compact", maximumSignificantDigits: 6 });

function element(name, text) {
  return Object.assign(document.createElement(name), { textContent: text ?? "" });
}

/** Six digits and at least two decimals; more if its line spreads too little for them, or if it would seem to equal a limit. */
function reading(value, spread, limits) {
  const digitsAbove = (step) => Math.ceil(Math.log10(Math.abs(value) / step));
  const rounded = Number(value.toPrecision(Math.min(12, Math.max(6, digitsAbove(0.01), digitsAbove(spread / 1000 || 1)))));
  return exact.format(limits.some((limit) => limit.value === rounded) ? value : rounded);
}

/** Times, largest and smallest values of one line, with null in its gaps. */
function table(points, channel, line) {
  const own = points.filter((point) => point.line === line.value && point.extremes[channel].length > 0);
  const steps = own.slice(1).map((point, place) => point.x - own[place].x).sort((one, other) => one - other);
  const rows = own.flatMap((point, place) => {
    const row = [point.x, point.extremes[channel][1], point.extremes[channel][0]];
    const step = place > 0 ? point.x - own[place - 1].x : 0;
    return step > GAP_STEPS * steps[steps.length >> 1] ? [[point.x - step / 2, null, null], row] : [row];
  });
  return [0, 1, 2].map((column) => rows.map((row) => row[column]));
}

/** The places of values that no line reaches, which therefore need a dot. */
function isolated(values) {
  const places = [...values.keys()].filter((place) => values[place] !== undefined);
  const has = (n) => typeof values[places[n]] === "number";
  return places.filter((place, n) => has(n) && !has(n - 1) && !has(n + 1));
}

function nearest(times, x) {
  return times.reduce((best, time, place) => (Math.abs(time - x) < Math.abs(times[best] - x) ? place : best), 0);
}

/** The ends of a scale that shows the values and the limits. */
function withLimits(min, max, limits) {
  const values = [min, max, ...limits.map((limit) => limit.value)].filter(Number.isFinite);
  return values.length === 0 ? [null, null] : uPlot.rangeNum(Math.min(...values), Math.max(...values), 0.1, true);
}

export class Chart {
  plots = [];
  marks = [];
  formats = {};

  /** Of all phases so far, so that zooming keeps their colors. */
  phaseNames = [];

  /** Calls zoom(from, to) when someone selects a time. */
  constructor(root, zoom) {
    this.root = root;
    this.zoom = zoom;
    this.kind = root.dataset.axis;
    this.shortestSpan = { DATE: 2 * DAY, NUMBER: 1e-6 }[this.kind] ?? 0.01;
    this.panels = root.querySelector(".panels");
    this.sizes = new ResizeObserver(() => this.plots.forEach((plot) => plot.setSize(this.size())));
    this.sizes.observe(this.panels);
  }

  close() {
    this.sizes.disconnect();
    this.plots.forEach((plot) => plot.destroy());
  }

  size() {
    return { width: this.panels.clientWidth, height: HEIGHT };
  }

  style(name) {
    return getComputedStyle(this.root).getPropertyValue(name).trim();
  }

  /** Times without a zone are shown as they are written, the others in the reader's zone. */
  format(x, options) {
    if (this.kind === "NUMBER") {
      return exact.format(x);
    }
    const key = JSON.stringify(options);
    this.formats[key] ??= new Intl.DateTimeFormat(language, { ...options, hourCycle: "h23", timeZone: this.kind === "INSTANT" ? undefined : "UTC" });
    return this.formats[key].format(Math.round(x * 1000));
  }

  time(x) {
    const fractionalSecondDigits = x % 1 !== 0 && this.span.to - this.span.from < DAY ? 3 : undefined;
    return this.format(x, {
      ...this.kind !== "TIME" && { year: "numeric", month: "short", day: "numeric" },
      ...this.kind !== "DATE" && { hour: "2-digit", minute: "2-digit", second: "2-digit", fractionalSecondDigits },
    });
  }

  tick(x, step) {
    if (this.kind === "DATE" && step < DAY && x % DAY !== 0) {
      return "";
    }
    const clock = this.format(x, {
      hour: "2-digit", minute: "2-digit", second: step < 60 ? "2-digit" : undefined, fractionalSecondDigits: step < 1 ? 3 : undefined,
    });
    if (this.kind === "TIME" || (step < DAY && clock !== "00:00")) {
      return clock;
    }
    return this.format(x, step < 28 * DAY ? { day: "numeric", month: "short" } : { year: "numeric", month: step < 365 * DAY ? "short" : undefined });
  }

  /**
   * @param {Span} span
   * @param {{line: string, x: number, extremes: number[][]}[]} points by time; for each channel the smallest and largest value, or none
   * @param {{title: string, limits?: Limit[], exceedances?: Span[]}[]} channels
   * @param {{value: string, title: string}[]} lines
   * @param {Phase[]} phases
   */
  draw(span, points, channels, lines, phases = []) {
    this.phases = phases;
    this.phaseNames = [...new Set([...this.phaseNames, ...phases.map((phase) => phase.name)])];
    this.span = span;
    this.marks = [];
    this.panels.style.minHeight = `${channels.length * HEIGHT}px`; // so that the page does not jump
    this.plots.forEach((plot) => plot.destroy());
    this.panels.replaceChildren();
    this.plots = lines.length === 0 ? []
      : channels.map((channel, place) => this.panel(channel, lines, lines.map((line) => table(points, place, line))));
    if (this.plots.length === 0) {
      this.panels.append(element("p", this.root.dataset.pick));
    }
    this.describeTime();
  }

  mark(marks) {
    this.marks = marks;
    this.plots.forEach((plot) => plot.redraw(false, true));
    this.describeTime();
  }

  /** Names the time and the rejected rows at the cursor, or else of the whole chart. */
  describeTime(x) {
    const { from, to } = this.span;
    const { title, rejected, firstLine } = this.root.dataset;
    const near = this.marks.filter((mark) => Math.abs(mark.x - x) <= (to - from) / 150);
    const rows = (near.length > 0 ? near : this.marks).reduce((sum, mark) => sum + mark.rows, 0);
    this.root.querySelector(".span").textContent = `${title}: ${x === undefined ? `${this.time(from)} – ${this.time(to)}` : this.time(x)}`;
    this.root.querySelector(".phase").textContent = this.phases.findLast((phase) => phase.from <= x && x <= phase.to)?.name ?? "";
    this.root.querySelector(".marks").textContent = rows === 0 ? ""
      : `${rejected} ${exact.format(rows)}${near.length > 0 ? `, ${firstLine} ${near[0].line}` : ""}`;
  }

  /** The values of a line at a time, or else in the whole chart. */
  describeLine([times, largest, smallest], x, limits) {
    const hasEnded = x > times.at(-1) || x < times[0];
    const closest = nearest(times, x);
    const place = hasEnded && Math.abs(times[closest] - x) > (this.span.to - this.span.from) / 100 ? -1 : closest;
    const all = [...smallest, ...largest].filter(Number.isFinite);
    const values = x === undefined ? all : [smallest[place], largest[place]].filter(Number.isFinite);
    if (values.length === 0) {
      return this.root.dataset.noValues;
    }
    const ends = [Math.min(...values), Math.max(...values)].map((value) => reading(value, Math.max(...all) - Math.min(...all), limits));
    return [...new Set(ends)].join(" … ");
  }

  panel(channel, lines, tables) {
    const colors = this.style("--lines").split(" ");
    const figure = this.panels.appendChild(element("figure"));
    const limits = channel.limits ?? [];
    const labels = lines.map(() => element("bdi"));
    const describe = (x) => labels.forEach((label, place) => {
      label.style.color = colors[place];
      label.textContent = `${lines[place].title ? `${lines[place].title}: ` : ""}${this.describeLine(tables[place], x, limits)}`;
    });
    const followCursor = (plot) => {
      const x = plot.data[0][plot.cursor.idx];
      describe(x);
      this.describeTime(x);
    };
    const limitLabels = limits.map(({ value, phase }) => Object.assign(
      element("bdi", `${this.root.dataset.limit} ${exact.format(value)}${phase ? ` (${phase})` : ""}`), { className: "limit" }));
    const tints = this.style("--phases").split(" ");
    const phaseColor = (name) => tints[this.phaseNames.indexOf(name) % tints.length];
    figure.appendChild(element("figcaption")).append(element("b", channel.title), ...limitLabels, ...labels);
    describe();
    const series = (stroke) => ({
      stroke, width: 1.25, points: { size: 5, fill: stroke, filter: (plot, place, all) => (all ? null : isolated(plot.data[place])) },
    });
    const margin = this.span.from === this.span.to ? Math.max(1, this.shortestSpan) : 0;
    return new uPlot({
      ...this.size(),
      legend: { show: false },
      padding: [this.phases.length > 0 ? PHASE_HEIGHT : 10, 28, 0, 0],
      tzDate: (x) => (this.kind === "INSTANT" ? new Date(x * 1000) : uPlot.tzDate(new Date(x * 1000), "Etc/UTC")),
      scales: {
        x: { time: this.kind !== "NUMBER", range: [this.span.from - margin, this.span.to + margin] },
        y: { range: (plot, min, max) => withLimits(min, max, limits) },
      },
      axes: this.axes(),
      series: [{}, ...lines.flatMap((line, place) => [series(colors[place]), series(colors[place])])],
      bands: lines.map((line, place) => ({ series: [2 * place + 1, 2 * place + 2], fill: `${colors[place]}66` })),
      cursor: { y: false, drag: { setScale: false, dist: 5 }, sync: { key: "picture", filters: { pub: (type) => type === "mousemove" } } },
      hooks: {
        drawClear: [(plot) => paintPhases(plot, this.phases, phaseColor, this.style("--quiet"))],
        draw: [(plot) => paintLimits(plot, channel, this.phases, this.style("--bad")), (plot) => this.drawMarks(plot)],
        setCursor: [followCursor],
        setSelect: [(plot) => this.selected(plot)],
      },
    }, uPlot.join(tables), figure);
  }

  axes() {
    const length = this.span.to - this.span.from;
    const line = { stroke: this.style("--line"), width: 1 };
    const both = { stroke: this.style("--quiet"), grid: line, ticks: { ...line, size: 4 } };
    return [
      { ...both, size: 26, space: length > 600 && length < 28 * DAY ? 56 : 84, values: (plot, ticks, axis, space, step) => ticks.map((x) => this.tick(x, step)) },
      { ...both, size: 68, values: (plot, ticks) => ticks.map((y) => (Math.abs(y) < 1e6 ? exact : compact).format(y)) },
    ];
  }

  selected(plot) {
    const { left, width } = plot.select;
    if (width > 0) {
      this.zoom(plot.posToVal(left, "x"), plot.posToVal(left + width, "x"));
    }
  }

  drawMarks(plot) {
    const { ctx, bbox } = plot;
    const size = 4 * devicePixelRatio;
    ctx.save();
    ctx.fillStyle = this.style("--bad");
    for (const mark of this.marks) {
      const x = plot.valToPos(mark.x, "x", true);
      ctx.globalAlpha = 0.25;
      ctx.fillRect(x - devicePixelRatio / 2, bbox.top, devicePixelRatio, bbox.height);
      ctx.globalAlpha = 1;
      ctx.fill(new Path2D(`M${x} ${bbox.top} l${-size} ${-2 * size} h${2 * size} z`));
    }
    ctx.restore();
  }
}
