"use strict";
// Fills picture/section.jte, and keeps it up to date. chart.js draws.
{
  const FIRST_PICKED = 3;
  const CHECK_MILLIS = 2000;

  /** So long after the page's last change, the rows are checked only once in this time. */
  const QUIET_MILLIS = 20000;

  /** New ends of the visible time, as shares of its length. */
  const ZOOMS = { in: [0.25, 0.75], out: [-0.5, 1.5], earlier: [-0.5, 0.5], later: [0.5, 1.5] };

  class Picture {
    choices = {};
    picked = {};
    millis = 0;
    changedAt = 0;
    checkedAt = 0;

    constructor(section) {
      this.section = section;
      /** @type {{value: string, title: string}[]} the runs that share the chart */
      this.overlay = JSON.parse(section.dataset.overlay || "[]");
      this.picked.channel = JSON.parse(sessionStorage.getItem(section.dataset.address));
      section.addEventListener("submit", (event) => event.preventDefault());
      section.addEventListener("click", (event) => this.clicked(event.target));
      section.addEventListener("change", (event) => this.changed(event.target));
      this.run(this.load).then(() => this.watch());
    }

    async ask(path, parameters, signal) {
      const { address, file } = this.section.dataset;
      const about = file ? [["file", file]] : this.overlay.map((run) => ["run", run.value]);
      const answer = await fetch(`${address}${path}?${new URLSearchParams([...about, ...parameters])}`, { signal });
      if (!answer.ok) {
        throw new Error(await (await withReason(answer)).text());
      }
      return answer;
    }

    /** Does a step in the place of the one that is running, and shows its failure. */
    async run(step) {
      this.running?.abort();
      const running = new AbortController();
      const began = performance.now();
      this.running = running;
      this.section.ariaBusy = "true";
      const error = await step.call(this, running.signal).catch((reason) => reason);
      if (!running.signal.aborted) {
        Object.assign(this.section.querySelector(".failure"), { textContent: error?.message ?? "", hidden: !error });
        this.section.ariaBusy = "false";
        this.running = undefined;
        this.millis = performance.now() - began;
        this.version = error ? "failed" : this.version;
      }
    }

    /** Rows reach PostgreSQL without an event. A slow picture is renewed less often. */
    async watch() {
      while (this.section.isConnected && this.version) {
        await new Promise((resume) => setTimeout(resume, Math.max(this.isShown ? CHECK_MILLIS : CHECK_MILLIS / 4, 5 * this.millis)));
        const now = performance.now();
        if (!document.hidden && (now - this.changedAt < QUIET_MILLIS || now - this.checkedAt > QUIET_MILLIS)) {
          this.checkedAt = now;
          const version = await this.ask("/version", []).then((answer) => answer.text(), () => "unknown");
          if (version !== this.version && !this.running) {
            await this.run(this.load);
          }
        }
      }
    }

    async load(signal) {
      const html = await (await this.ask("", Object.entries(this.choices), signal)).text();
      const form = new DOMParser().parseFromString(html, "text/html").querySelector("form");
      const sums = form.querySelector(".sums");
      const tables = [...sums?.children ?? []];
      this.version = form.dataset.version;
      this.isShown = Boolean(form.querySelector(".controls"));
      sums?.replaceChildren();
      // Controls that have not changed stay, as someone may be using them.
      if (form.innerHTML !== this.controls) {
        const focused = this.section.querySelector(":focus")?.id;
        this.controls = form.innerHTML;
        this.chart?.close();
        this.chart = undefined;
        this.section.querySelector("form").replaceWith(form);
        document.getElementById(focused)?.focus();
        this.restore("channel");
        this.restore("line");
      }
      this.section.querySelector(".sums")?.replaceChildren(...tables);
      if (this.section.querySelector(".chart")) {
        await this.draw(signal);
      }
    }

    boxes(name) {
      return [...this.section.querySelectorAll(`input[name=${name}]`)]
        .map((input) => ({ input, value: input.dataset.value ?? "", title: input.parentElement.textContent }));
    }

    checked(name) {
      return this.boxes(name).filter((box) => box.input.checked);
    }

    restore(name) {
      const before = this.boxes(name).filter((box) => this.picked[name]?.includes(box.value));
      const wanted = [before, this.checked(name), this.boxes(name).slice(0, FIRST_PICKED)].find((boxes) => boxes.length > 0);
      this.boxes(name).forEach(({ input }) => { input.checked = wanted.some((box) => box.input === input); });
      this.count(name);
    }

    count(name) {
      const picker = this.section.querySelector(`#picture-${name}`);
      if (picker) {
        const count = this.checked(name).length;
        picker.querySelector(".picked").textContent = count;
        this.boxes(name).forEach(({ input }) => { input.disabled = !input.checked && count >= Number(picker.dataset.max); });
      }
    }

    async draw(signal) {
      const category = this.section.querySelector("[name=lines]")?.value ?? "";
      const channels = this.checked("channel");
      const isOverlay = this.overlay.length > 0;
      const own = category ? this.checked("line") : [{ value: "", title: "" }];
      const lines = isOverlay ? this.overlay : own;
      const parameters = [
        ["lines", category],
        ["phase", this.section.querySelector("[name=phase]")?.value ?? ""],
        ...channels.map((channel) => ["channel", channel.value]),
        ...lines.map((line) => ["line", line.value]),
        ...Object.entries(this.span ?? {}),
      ];
      const [{ Chart }, { span, points }, bands] = await Promise.all([
        import("/assets/chart.js"),
        this.ask("/points", parameters, signal).then((answer) => answer.json()),
        this.section.dataset.run ? this.ask("/limits", parameters, signal).then((answer) => answer.json()) : {},
      ]);
      signal.throwIfAborted();
      this.whole = this.span ? this.whole : span;
      this.chart ??= new Chart(this.section.querySelector(".chart"), (from, to) => this.zoom(from, to));
      const of = (channel, all) => all?.filter((each) => each.column === channel.value);
      const limited = channels.map((channel) => ({ ...channel, limits: of(channel, bands.limits), exceedances: of(channel, bands.exceedances) }));
      this.chart.draw(span, points, limited, lines, bands.phases);
      this.section.querySelector(".many-phases").hidden = !bands.tooManyPhases;
      if (!isOverlay) {
        this.chart.mark(await (await this.ask("/rejected", Object.entries(span), signal)).json());
      }
    }

    zoom(from, to) {
      const { whole } = this;
      const length = Math.max(to - from, this.chart.shortestSpan);
      const start = Math.max(whole.from, Math.min((from + to - length) / 2, whole.to - length));
      this.span = length < whole.to - whole.from ? { from: start, to: start + length } : undefined;
      this.run(this.draw);
    }

    clicked(button) {
      if (button.name === "view") {
        this.choices.view = button.value;
        this.run(this.load);
      } else if (button.dataset.zoom && this.chart) {
        const { from, to } = this.span ?? this.whole;
        this.zoom(...ZOOMS[button.dataset.zoom]?.map((share) => from + share * (to - from)) ?? [-Infinity, Infinity]);
      }
    }

    changed(control) {
      if (control.type === "checkbox") {
        this.picked[control.name] = this.checked(control.name).map((box) => box.value);
        sessionStorage.setItem(this.section.dataset.address, JSON.stringify(this.picked.channel));
        this.count(control.name);
        this.run(this.draw);
      } else if (control.name) {
        this.choices[control.name] = control.value;
        this.span = control.name === "phase" ? undefined : this.span;
        this.run(this.load);
      }
    }
  }

  document.addEventListener("input", ({ target }) => {
    if (target.matches(".picker .find")) {
      target.closest(".picker").querySelectorAll("label").forEach((label) => {
        label.hidden = !label.textContent.toLowerCase().includes(target.value.trim().toLowerCase());
      });
    }
  });

  let picture;
  const start = () => {
    const section = document.getElementById("picture");
    if (section && section !== picture?.section) {
      picture?.chart?.close();
      picture = new Picture(section);
    }
    if (picture) {
      picture.changedAt = performance.now();
    }
  };
  document.addEventListener("renewed", start);
  start();
}
