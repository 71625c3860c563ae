"use strict";
// The ticks in the list of runs. page.js loads the list, and sends the request for a summary.
{
  /**
   * @param {string} selector
   * @returns {HTMLInputElement[]}
   */
  const boxes = (selector) => [...document.querySelectorAll(selector)].filter((box) => box instanceof HTMLInputElement);

  /** @param {HTMLElement} button */
  const openOverlay = ({ dataset: { address, max, refusal } }) => {
    const runs = boxes("#ticked [name=run]:checked").map((box) => ["run", box.value]);
    if (runs.length === 0 || runs.length > Number(max)) {
      tell(refusal, true);
    } else {
      location.assign(`${address}?${new URLSearchParams(runs)}`);
    }
  };

  const limitChannels = () => {
    const picker = document.querySelector("#run-choice .picker");
    if (picker instanceof HTMLElement) {
      const count = boxes("#run-choice [name=channel]:checked").length;
      picker.querySelector(".picked")?.replaceChildren(String(count));
      boxes("#run-choice [name=channel]").forEach((box) => { box.disabled = !box.checked && count >= Number(picker.dataset.max); });
    }
  };

  document.addEventListener("click", ({ target }) => target instanceof HTMLElement && target.id === "overlay" && openOverlay(target));
  document.addEventListener("renewed", limitChannels);
  document.addEventListener("change", ({ target }) => {
    if (target instanceof HTMLInputElement && target.id === "all-runs") {
      boxes("#ticked [name=run]").forEach((box) => { box.checked = target.checked; });
    }
    limitChannels();
  });
}
