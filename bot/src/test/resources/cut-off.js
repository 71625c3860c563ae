// Returns what a reader can't see of a page. Only a table may scroll sideways: on a phone, or if it has many columns.
const MAX_FITTING_COLUMNS = 10;
const [isPhone] = arguments;
const width = document.documentElement.clientWidth;
const problems = [];
const report = (element, what) => problems.push(`${what}: ${element.outerHTML.replace(/\s+/g, " ").slice(0, 160)}`);

function check(element, isScrolled) {
  const box = element.getBoundingClientRect();
  const style = getComputedStyle(element);
  if (style.display !== "contents" && (!element.checkVisibility() || (box.width <= 1 && box.height <= 1))) {
    return; // hidden, or for screen readers
  }
  if (!isScrolled && (box.right > width + 1 || box.left < -1)) {
    report(element, "outside the window");
    return;
  }
  const isWider = element.clientWidth > 0 && element.scrollWidth > element.clientWidth + 2;
  const scrolls = ["auto", "scroll"].includes(style.overflowX);
  if (isWider && scrolls) {
    const columns = element.querySelector("tr")?.cells.length;
    if (!columns || (!isPhone && columns <= MAX_FITTING_COLUMNS)) {
      report(element, "scrolls sideways");
    }
  } else if (isWider && style.overflowX !== "visible") {
    report(element, "cut off at the side");
  } else if (isWider && [...element.childNodes].some((node) => node.nodeValue?.trim())) {
    report(element, "text leaves its box");
  } else if (style.overflowY === "hidden" && element.scrollHeight > element.clientHeight + 2) {
    report(element, "cut off below");
  }
  // A grid scrolls like a spreadsheet.
  if (!element.matches("svg, select, [role=grid]")) {
    [...element.children].forEach((child) => check(child, isScrolled || scrolls));
  }
}

check(document.body, false);
if (document.documentElement.scrollWidth > width) {
  problems.push(`the page is ${document.documentElement.scrollWidth} px wide`);
}
return problems.slice(0, 10);
