@import io.landfall.bot.notice.deployment.Deployments
@import io.landfall.bot.state.event.LastSeen
@import io.landfall.bot.state.file.FileStates
@import io.landfall.bot.mail.MailFailures
@import io.landfall.bot.notice.mount.Mounts
@import io.landfall.bot.state.person.CommandRecords
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.notice.service.ServiceText
@import io.landfall.bot.notice.service.Services
@import io.landfall.bot.status.CommandList
@import io.landfall.bot.text.Texts
@import io.landfall.contract.message.Message
@import java.net.URI
@import java.util.List
@import java.util.Map
@import java.util.Optional
@param Texts texts
@param Person person
@param Map<String, URI> tools
@param Optional<Message> unsafe
@param List<Services.Service> services
@param Optional<Mounts.Mount> inbox
@param FileStates.Totals today
@param List<LastSeen.Part> parts
@param Map<String, Long> waiting
@param Optional<List<String>> addresses
@param List<MailFailures.Failure> unsent
@param List<Deployments.Ended> deployments
@param CommandList commands
@template.layout(texts = texts, person = person, title = texts.get("system"), content = @`
  <h1>${texts.get("system")}</h1>
  @if(unsafe.isPresent())
    <p class="message partly"><span class="state">${texts.get("account.unsafe")}</span> ${texts.said(unsafe.get())}</p>
  @endif
  @for(MailFailures.Failure mail : unsent)
    <p class="message failed"><span class="state">${texts.get("mail")}</span><br><bdi>${mail.inWords(texts)}</bdi></p>
  @endfor
  @if(services.isEmpty() && unsent.isEmpty())
    <p class="stored"><span class="state">${texts.get("system.well")}</span></p>
  @else
    @for(Services.Service service : services)
      <p class="message failed"><span class="state">${ServiceText.title(service.name(), texts)} ${ServiceText.standing(service.name(), service.state(), texts)}</span> @for(String line : texts.said(service.detail()).lines().toList())<br><bdi>${line}</bdi>@endfor</p>
    @endfor
  @endif
  <h2>${texts.get("today")}</h2>
  <dl class="numbers">
    <div><dt>${texts.get("today.files")}</dt><dd>${texts.number(today.sealed())}</dd></div>
    <div class="${today.failed() + today.empty() > 0 ? "partly" : ""}"><dt>${texts.get("today.failed")}</dt><dd>${texts.number(today.failed() + today.empty())}</dd></div>
    <div><dt>${texts.get("today.rows")}</dt><dd>${texts.number(today.rows().stored())}</dd></div>
    <div class="${today.rows().quarantined() > 0 ? "partly" : ""}"><dt>${texts.get("today.rejected")}</dt><dd>${texts.number(today.rows().quarantined())}</dd></div>
  </dl>
  @if(inbox.isPresent())
    <h2>${texts.get("inbox")}</h2>
    !{Mounts.Mount mount = inbox.get();}
    <p class="${mount.state().name().equals("LIVE") ? "stored" : "failed"}"><span class="state">${texts.get("mount." + mount.state().name())}</span> <bdi>${mount.path()}</bdi></p>
    @if(!mount.state().name().equals("LIVE"))
      <p class="message failed"><bdi>${texts.said(mount.detail())}</bdi></p>
    @endif
  @endif
  @if(!waiting.isEmpty())
    <h2>${texts.get("waiting")}</h2>
    <table>
      @for(Map.Entry<String, Long> each : waiting.entrySet())
        <tr><td>@if(each.getKey().equals("doing.ASKING"))<a href="/questions">${texts.get("home.asking")}</a>@else${texts.get(each.getKey())}@endif</td><td class="number">${texts.number(each.getValue())}</td></tr>
      @endfor
    </table>
  @endif
  <h2>${texts.get("parts")}</h2>
  <table>
    @for(LastSeen.Part part : parts)
      <tr><td>${texts.name("part", part.source().substring(part.source().lastIndexOf('/') + 1))}</td><td><time datetime="${texts.iso(part.at())}">${texts.iso(part.at())}</time></td></tr>
    @endfor
  </table>
  @if(!deployments.isEmpty())
    <h2>${texts.get("deployments")}</h2>
    <table>
      @for(Deployments.Ended ended : deployments)
        <tr><td><time datetime="${texts.iso(ended.at())}">${texts.iso(ended.at())}</time></td><td>${ended.step().verb()}</td><td>${ended.step().release()}</td><td>${texts.said(ended.step().coded())}</td></tr>
      @endfor
    </table>
  @endif
  @if(!commands.people().isEmpty())
    <h2 id="commands">${texts.get("commands")}</h2>
    <form class="remedies" method="get" action="/system#commands">
      <label>${texts.get("by")} <select name="by">
        <option value="">${texts.get("home.everyone")}</option>
        @for(String by : commands.people())<option value="${by}" selected="${by.equals(commands.by())}">${by}</option>@endfor
      </select></label>
      <label>${texts.get("home.file-or-command")} <input type="text" name="q" value="${commands.text()}" maxlength="200"></label>
      <button>${texts.get("show")}</button>
    </form>
    <div class="wide commands" tabindex="0" role="region" aria-label="${texts.get("commands")}">
    <table>
      <thead><tr><th scope="col">${texts.get("time")}</th><th scope="col">${texts.get("by")}</th><th scope="col">${texts.get("command")}</th><th scope="col">${texts.get("answer")}</th></tr></thead>
      <tbody>
        @for(CommandRecords.Recorded command : commands.commands())
          <tr class="${command.outcome().orElse("DONE").equals("DONE") ? "" : "failed"}">
            <td><time datetime="${texts.iso(command.at())}">${texts.iso(command.at())}</time></td><td>${command.by()}</td>
            <td>${command.verb()} <bdi>${command.file()}</bdi><small><bdi>${command.arguments()}</bdi></small></td><td><bdi>${texts.said(command.message())}</bdi></td></tr>
        @endfor
      </tbody>
    </table>
    </div>
    <p class="pages">
      @if(commands.from() > 0)<a href="${commands.address(0)}">${texts.get("newest")}</a>@endif
      @if(commands.next() > 0)<a href="${commands.address(commands.next())}">${texts.get("older")}</a>@endif
    </p>
  @endif
  @if(addresses.isPresent())
    <h2>${texts.get("mail")}</h2>
    <p class="hint">${texts.get("mail.what")}</p>
    <form class="drop" data-send="/system/mail/add">
      <label>${texts.get("mail.address")} <input type="email" name="address" required></label>
      <button class="main">${texts.get("mail.do")}</button>
    </form>
    @for(String address : addresses.get())
      <form data-send="/system/mail/remove">
        <input type="hidden" name="address" value="${address}"><bdi>${address}</bdi>
        <button>${texts.get("mail.undo")}</button>
      </form>
    @endfor
  @endif
  @if(!tools.isEmpty())
    <h2>${texts.get("tools")}</h2>
    <p class="actions">
      @for(Map.Entry<String, URI> tool : tools.entrySet())
        <a class="button" href="${tool.getValue().toString()}">${tool.getKey()}</a>
      @endfor
    </p>
  @endif
`)
