package io.landfall.bot.page.account;

import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.person.Persons;
import io.landfall.contract.command.Role;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.text.SecretCode;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Where admins invite people, change what they may do, and end their logins. No one changes their own role, so an admin remains. */
record PeoplePage(WebAccounts web, WebCommands commands, Datasets datasets) implements WebFeature {
    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/people", this::show);
        routes.post("/people/invite", this::invite);
        routes.post(
                "/people/invitations/{id}/cancel",
                context -> change(
                        context,
                        admin(context),
                        "invite",
                        "cancel",
                        transaction -> web.links.remove(transaction, context.pathParam("id"))));
        routes.post("/people/{id}/password", this::newPassword);
        routes.post("/people/{id}/role", this::changeRole);
        routes.post("/people/{id}/logout", context -> {
            Member member = member(context, any -> true);
            change(
                    context,
                    admin(context),
                    "logout",
                    member.name(),
                    transaction ->
                            web.logins.endAll(transaction, member.person().id()));
        });
        routes.post("/people/{id}/remove", context -> {
            Member member = member(context, other -> !other.isFixed());
            change(
                    context,
                    admin(context),
                    "person",
                    member.name() + " out",
                    transaction ->
                            web.persons.remove(transaction, member.person().id()));
        });
    }

    private Person admin(Context context) {
        return commands.permit(context, Role.ADMIN, "people");
    }

    private List<Member> members(Person admin) {
        List<Person> fixed = web.persons.bySettings();
        return web.database.inTransaction(transaction -> Stream.concat(
                        web.persons.letIn(transaction).stream()
                                .filter(person -> fixed.stream().noneMatch(other -> other.id() == person.id())),
                        fixed.stream())
                .map(person -> new Member(
                        person,
                        web.logins.of(transaction, person.id()).size(),
                        person.id() == admin.id() || fixed.contains(person)))
                .toList());
    }

    private Member member(Context context, Predicate<Member> fits) {
        return members(admin(context)).stream()
                .filter(member -> Long.toString(member.person().id()).equals(context.pathParam("id")))
                .filter(fits)
                .findFirst()
                .orElseThrow(() -> new BadRequestResponse(Pages.texts(context).get("account.fixed")));
    }

    private void show(Context context) {
        Pages.show(
                context,
                "account/people",
                Map.of(
                        "members",
                        members(admin(context)),
                        "invitations",
                        web.database.inTransaction(web.links::invitations),
                        "datasets",
                        datasets));
    }

    private void invite(Context context) {
        Person admin = admin(context);
        Role role = role(context);
        List<String> chosen = chosen(context, role);
        showLink(context, Pages.texts(context).get("account.invitation", Persons.INVITED.toDays()), transaction -> {
            web.note(transaction, admin.onThePage(), "invite", role.word() + " " + String.join(" ", chosen));
            return web.links.invite(transaction, role, chosen, admin);
        });
    }

    private void newPassword(Context context) {
        Person admin = admin(context);
        Person person = member(context, member -> member.person().hasPassword() && !member.isFixed())
                .person();
        showLink(context, Pages.texts(context).get("account.reset-link", person.name()), transaction -> {
            web.note(transaction, admin.onThePage(), "login", person.name());
            return web.links.forNewPassword(transaction, person, admin);
        });
    }

    private void showLink(Context context, String explanation, Function<Transaction, SecretCode> make) {
        Pages.show(
                context,
                "account/link",
                Map.of(
                        "explanation",
                        explanation,
                        "link",
                        web.linkStart().orElseThrow()
                                + web.database.inTransaction(make).text()));
    }

    private void changeRole(Context context) {
        Member member = member(context, other -> !other.isFixed());
        Role role = role(context);
        Person changed = new Person(member.person().id(), member.person().name(), role, chosen(context, role));
        change(
                context,
                admin(context),
                "person",
                member.name() + " " + role.word() + " " + String.join(" ", changed.datasets()),
                transaction -> {
                    if (!changed.equals(member.person())) {
                        web.persons.letIn(transaction, changed);
                    }
                });
    }

    private void change(Context context, Person admin, String verb, String arguments, Consumer<Transaction> work) {
        web.database.change(work.andThen(transaction -> web.note(transaction, admin.onThePage(), verb, arguments)));
        context.result(Pages.texts(context).get("account.done"));
    }

    private static Role role(Context context) {
        return Role.of(WebAccounts.field(context, "role"))
                .orElseThrow(() -> new BadRequestResponse(Pages.texts(context).get("account.choose")));
    }

    private static List<String> chosen(Context context, Role role) {
        List<String> names = context.formParams("datasets");
        if (!names.stream().allMatch(FileRef::isDataset)) {
            throw new BadRequestResponse(Pages.texts(context).get("account.choose"));
        }
        return role == Role.ADMIN ? List.of() : names;
    }
}
