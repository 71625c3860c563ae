"use strict";

/** Shows a new invitation. The server can't show it again, so it goes outside the part of the page that is refreshed. */
document.addEventListener("click", async (event) => {
  const button = event.target.closest("[data-invite]");
  if (!button) {
    return;
  }
  await command(button.dataset.invite, new URLSearchParams({ sender: button.value }), (text, bad) => {
    if (bad) {
      tell(text, true);
      return;
    }
    const dialog = document.body.appendChild(document.getElementById("invitation").cloneNode(true));
    dialog.removeAttribute("id");
    dialog.addEventListener("close", () => dialog.remove());
    dialog.querySelector("input").value = text;
    dialog.showModal();
    dialog.querySelector("input").select();
  });
  refresh();
});
