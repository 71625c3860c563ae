@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.text.Texts
@import java.util.List
@param Texts texts
@param FileView file
@param List<FileView> generations
<h2>${texts.get("versions")}</h2>
<table class="files" id="versions">
  <thead><tr><th scope="col">${texts.get("version.number")}</th><th scope="col">${texts.get("state")}</th><th scope="col" class="number">${texts.get("stored")}</th><th scope="col" class="number">${texts.get("version.counting")}</th><th scope="col">${texts.get("time")}</th></tr></thead>
  <tbody>
    @for(int i = 0; i < generations.size(); i++)
      !{FileView other = generations.get(i);}
      <tr class="${other.state().word()}" data-key="${other.file().key()}">
        <td><a href="/files/${other.file().key()}" aria-current="${other.file().equals(file.file()) ? "page" : "false"}">${texts.get("version", other.file().generation())}</a>
          @if(i + 1 < generations.size())<small>${other.changes(generations.get(i + 1), texts)}</small>@endif</td>
        <td><span class="state">${other.label(texts)}</span>
          @for(var kept : other.known().kept().stream().toList())
            !{String address = "/datasets/" + file.file().dataset() + "/versions/" + kept.version().id();}
            <div class="remedies senders">
              @if(kept.hasOriginal())<a class="button senders" href="${address}/original">${texts.get("version.download")}</a>@endif
              @if(kept.canBeReinstated())<button data-post="${address}/reinstate">${texts.get("version.reinstate")}</button>@endif
            </div>
          @endfor</td>
        <td class="number" data-label="${texts.get("stored")}">${other.rows().read() > 0 ? texts.number(other.rows().stored()) : ""}</td>
        <td class="number" data-label="${texts.get("version.counting")}">${other.rows().read() > 0 ? texts.number(other.known().countingRows()) : ""}</td>
        <td>@if(other.since().isPresent())<time datetime="${texts.iso(other.since().get())}">${texts.iso(other.since().get())}</time>@endif</td>
      </tr>
    @endfor
  </tbody>
</table>
