"use strict";
// Shows the values of the dataset's column that is chosen for a column of the file.

document.addEventListener("change", ({ target }) => {
  if (target.matches("#match select")) {
    target.nextElementSibling.textContent = target.selectedOptions[0].dataset.examples ?? "";
  }
});
