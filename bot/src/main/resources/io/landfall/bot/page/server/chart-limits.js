// Paints phases, limits and exceedances on a panel of chart.js.

/** @typedef {{from: number, to: number}} Span */
/** @typedef {Span & {name: string}} Phase */
/** @typedef {{value: number, phase?: string}} Limit Without a phase it holds all the time. */
/** @typedef {import("/assets/uplot/script.js")} Plot */

/** The room above a panel for the names of phases, in CSS pixels. */
export const PHASE_HEIGHT = 20;

/**
 * The left edge and the width of the visible part of a span, in pixels of the canvas. The width is negative if there is none.
 * @param {Plot} plot
 * @param {Span} span
 */
function place(plot, { from, to }) {
  const { min = from, max = to } = plot.scales.x;
  const left = plot.valToPos(Math.max(from, min), "x", true);
  return [left, plot.valToPos(Math.min(to, max), "x", true) - left];
}

/**
 * Tints each phase, and names those that have room for it.
 * @param {Plot} plot
 * @param {Phase[]} phases
 * @param {(name: string) => string} colorOf
 * @param {string} textColor
 */
export function paintPhases(plot, phases, colorOf, textColor) {
  const { ctx, bbox } = plot;
  ctx.save();
  Object.assign(ctx, { font: `${12 * devicePixelRatio}px system-ui, sans-serif`, textAlign: "center", textBaseline: "middle" });
  for (const phase of phases) {
    const [left, width] = place(plot, phase);
    if (width >= 0) {
      ctx.fillStyle = `${colorOf(phase.name)}1c`;
      ctx.fillRect(left, 0, Math.max(1, width), bbox.top + bbox.height);
      if (ctx.measureText(phase.name).width < width) {
        ctx.fillStyle = textColor;
        ctx.fillText(phase.name, left + width / 2, bbox.top / 2);
      }
    }
  }
  ctx.restore();
}

/**
 * Draws each limit as a dashed line over the time in which it holds, and tints the exceedances.
 * @param {Plot} plot
 * @param {{limits?: Limit[], exceedances?: Span[]}} channel
 * @param {Phase[]} phases
 * @param {string} color
 */
export function paintLimits(plot, { limits = [], exceedances = [] }, phases, color) {
  const { ctx, bbox } = plot;
  const visible = (/** @type {Span[]} */ spans) => spans.map((span) => place(plot, span)).filter(([, width]) => width >= 0);
  ctx.save();
  Object.assign(ctx, { strokeStyle: color, fillStyle: color, lineWidth: devicePixelRatio });
  ctx.setLineDash([6 * devicePixelRatio, 4 * devicePixelRatio]);
  for (const limit of limits) {
    const spans = limit.phase ? phases.filter((phase) => phase.name === limit.phase) : [{ from: -Infinity, to: Infinity }];
    visible(spans).forEach(([left, width]) => ctx.stroke(new Path2D(`M${left} ${plot.valToPos(limit.value, "y", true)} h${width}`)));
  }
  const beyond = new Path2D();
  visible(exceedances).forEach(([left, width]) => beyond.rect(left - devicePixelRatio, bbox.top, width + 2 * devicePixelRatio, bbox.height));
  ctx.globalAlpha = 0.25;
  ctx.fill(beyond);
  ctx.restore();
}
