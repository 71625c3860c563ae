"use strict";
// Uploads a template or a whole form, and shows what its check found.
document.addEventListener("change", async ({ target }) => {
  const file = target.dataset.form && target.files[0];
  if (file) {
    tell(target.dataset.wait);
    await send(target, [target], `${target.dataset.form}/upload?${new URLSearchParams({ file: file.name })}`, file);
    target.value = ""; // the same file may be chosen again
  }
});
