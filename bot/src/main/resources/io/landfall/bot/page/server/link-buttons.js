"use strict";
// The owner's buttons for the link of a sender. The link is in no page, only in the answer that makes it.
{
  const show = (link) => {
    const field = document.querySelector("#new-link textarea");
    document.getElementById("new-link").hidden = !link;
    field.value = link;
    field.select();
  };

  document.addEventListener("click", async ({ target }) => {
    if (target.id === "make-link" && (!target.dataset.confirm || confirm(target.dataset.confirm))) {
      target.disabled = true;
      const answer = await request(target.dataset.address, { method: "POST", body: new URLSearchParams({ sender: target.dataset.sender }) });
      target.disabled = false;
      tell(await answer.text(), !answer.ok);
      show(answer.headers.get("Landfall-Link") ?? "");
      refresh();
    } else if (target.id === "copy-link") {
      document.querySelector("#new-link textarea").select();
      if (document.execCommand("copy")) { // navigator.clipboard needs HTTPS
        tell(target.dataset.copied);
      }
    }
  });

  document.addEventListener("done", ({ target }) => target.id === "revoke-link" && show(""));
}
