@import io.landfall.bot.page.account.AccountLinks
@import io.landfall.bot.page.account.Member
@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.command.Role
@import java.util.List
@param Texts texts
@param Person person
@param List<Member> members
@param List<AccountLinks.Link> invitations
@param Datasets datasets
@template.layout(texts = texts, person = person, title = texts.get("account.people"), assets = List.of("account.css"), content = @`
  <h1>${texts.get("account.people")}</h1>
  <table class="files people">
    <thead><tr><th scope="col">${texts.get("account.name")}</th><th scope="col">${texts.get("account.role")}</th><th scope="col">${texts.get("account.actions")}</th></tr></thead>
    <tbody>
      @for(Member member : members)
        !{Person other = member.person();}
        <tr data-key="${other.id()}">
          <td><b><bdi>${member.name()}</bdi></b>@if(other.id() == person.id())<small>${texts.get("account.you")}</small>@elseif(!other.hasPassword())<small>${texts.get("account.in-chat")}</small>@endif</td>
          <td>
            @template.account.granted(texts = texts, datasets = datasets, role = other.role(), chosen = other.datasets())
            @if(!member.isFixed())
              <details>
                <summary>${texts.get("account.edit")}</summary>
                <form class="card" data-send="/people/${other.id()}/role" data-then="/people">
                  @template.account.rights(texts = texts, person = person, datasets = datasets, role = other.role(), chosen = other.datasets())
                  <button class="main">${texts.get("account.save")}</button>
                </form>
              </details>
            @endif
          </td>
          <td>
            <div class="remedies">
              @if(member.logins() > 0)<button data-post="/people/${other.id()}/logout">${texts.get("account.end-all", member.logins())}</button>@endif
              @if(!member.isFixed())
                @if(other.hasPassword())<form method="post" action="/people/${other.id()}/password"><button>${texts.get("account.reset")}</button></form>@endif
                <button class="danger" data-post="/people/${other.id()}/remove" data-confirm="${texts.get("account.remove-ask", member.name())}">${texts.get("account.remove")}</button>
              @endif
            </div>
          </td>
        </tr>
      @endfor
    </tbody>
  </table>
  <h2>${texts.get("account.invite")}</h2>
  <form id="invite" class="card" method="post" action="/people/invite">
    @template.account.rights(texts = texts, person = person, datasets = datasets, role = Role.VIEWER, chosen = List.of())
    <button class="main">${texts.get("account.make-link")}</button>
  </form>
  @if(!invitations.isEmpty())
    <h2>${texts.get("account.invitations")}</h2>
    <table class="files people logins">
      <thead><tr><th scope="col">${texts.get("account.role")}</th><th scope="col">${texts.get("account.until")}</th><th scope="col">${texts.get("account.actions")}</th></tr></thead>
      <tbody>
        @for(AccountLinks.Link link : invitations)
          <tr>
            <td>@template.account.granted(texts = texts, datasets = datasets, role = link.role(), chosen = link.datasets())</td>
            <td data-label="${texts.get("account.until")}"><time datetime="${texts.iso(link.endsAt())}">${texts.iso(link.endsAt())}</time></td>
            <td><div class="remedies"><button data-post="/people/invitations/${link.id()}/cancel">${texts.get("account.cancel")}</button></div></td>
          </tr>
        @endfor
      </tbody>
    </table>
  @endif
`)
