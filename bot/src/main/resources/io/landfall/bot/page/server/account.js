"use strict";
// navigator.clipboard exists only with HTTPS.
document.getElementById("copy").addEventListener("click", ({ target }) => {
  getSelection().selectAllChildren(document.getElementById("link"));
  if (document.execCommand("copy")) {
    tell(target.dataset.copied);
  }
});
