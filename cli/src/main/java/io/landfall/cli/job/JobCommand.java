package io.landfall.cli.job;

import io.landfall.cli.context.CommandContext;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.deployer.control.DatasetLookup;
import io.landfall.deployer.control.FileLookup;
import io.landfall.deployer.status.Installation;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Sends any {@link Verb}. Its required arguments are positional, and the others are options. {@code help.properties} may add to its help. */
public final class JobCommand implements Callable<Integer> {
    private static final ResourceBundle HELP = ResourceBundle.getBundle("io.landfall.cli.job.help", Locale.ROOT);

    private final CommandContext context;
    private final Verb verb;
    private final AnswerOptions answer = new AnswerOptions();
    private final Map<Argument<?>, ArgSpec> specs = new LinkedHashMap<>();

    private JobCommand(CommandContext context, Verb verb) {
        this.context = context;
        this.verb = verb;
    }

    public static CommandSpec of(CommandContext context, Verb verb) {
        JobCommand command = new JobCommand(context, verb);
        CommandSpec spec = CommandSpec.wrapWithoutInspection(command).name(verb.word());
        spec.usageMessage()
                .description(
                        help("verb." + verb.word(), verb.purpose().english() + "."),
                        "Exit code 0 if it was done, 1 if it failed or no answer came, 2 if it was refused.");
        for (Argument<?> argument : verb.arguments()) {
            ArgSpec declared = command.declare(argument);
            command.specs.put(argument, declared);
            spec.add(declared);
        }
        return spec.addMixin("answer", CommandSpec.forAnnotatedObject(command.answer));
    }

    private static String help(String key, String fallback) {
        return HELP.containsKey(key) ? HELP.getString(key) : fallback;
    }

    private ArgSpec declare(Argument<?> argument) {
        boolean required = verb.required().contains(argument);
        String name = argument.equals(Argument.FILE_ID)
                ? "file"
                : argument.key().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
        String label = help("label." + name, name);
        String meaning = argument.meaning().english();
        String description = help(
                verb.word() + "." + name,
                help("argument." + name, Character.toUpperCase(meaning.charAt(0)) + meaning.substring(1) + "."));
        // Released spellings: a reason is always an option, and a release never is.
        if (argument.equals(Argument.RELEASE) || (required && !argument.equals(Argument.REASON))) {
            return PositionalParamSpec.builder()
                    .index("+")
                    .arity(required ? "1" : "0..1")
                    .required(required)
                    .type(String.class)
                    .paramLabel(label)
                    .description(description)
                    .build();
        }
        return OptionSpec.builder("--" + name)
                .required(required)
                .type(argument.isSwitch() ? boolean.class : String.class)
                .paramLabel(label)
                .description(description)
                .build();
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Installation installation = context.installation();
        Map<String, String> arguments = given();
        checkChoiceOfFiles(arguments);
        AnswerOptions.checkRunning(installation);
        Optional<String> dataset = Argument.DATASET.in(arguments);
        if (dataset.isPresent() && verb != Verb.DELETE) { // only the job looks among the deleted ones
            WebHdfs hdfs = installation.connections().webHdfs();
            DatasetLookup.of(hdfs, dataset.get());
            Optional<String> file = Argument.FILE_ID.in(arguments);
            if (file.isPresent() && verb.recipient() == Verb.Recipient.BOT) {
                // The bot also knows files that wait in the inbox, which the ledger does not.
                arguments.put(
                        Argument.FILE_ID.key(),
                        file.filter(Argument.FILE_ID::accepts)
                                .orElse(new FileLookup(hdfs).idOf(dataset.get(), file.get())));
            } else if (file.isPresent()) {
                arguments.put(Argument.FILE_ID.key(), new FileLookup(hdfs).find(dataset.get(), file.get()));
            }
        }
        return answer.ask(context, installation, verb.word(), arguments);
    }

    /** The values by their keys; a file is still as it was typed. */
    private Map<String, String> given() {
        Map<String, String> arguments = new TreeMap<>();
        specs.forEach((argument, spec) -> {
            Object value = spec.getValue();
            if (value == null || value.equals(false)) {
                return;
            }
            String text = value.toString();
            if (text.isBlank() || !(argument.equals(Argument.FILE_ID) || argument.accepts(text))) {
                String name = spec instanceof OptionSpec option ? option.longestName() : spec.paramLabel();
                throw Refusal.wrongInput(name + "=" + Terminal.plain(text) + ": must be "
                        + argument.meaning().english());
            }
            arguments.put(argument.key(), text);
        });
        return arguments;
    }

    /** A verb that takes one file or a selection needs exactly one of the two. */
    private void checkChoiceOfFiles(Map<String, String> arguments) {
        LocalDate first = Argument.FROM.in(arguments).orElse(LocalDate.MIN);
        LocalDate last = Argument.TO.in(arguments).orElse(LocalDate.MAX);
        if (last.isBefore(first)) {
            throw Refusal.wrongInput("the last day " + last + " lies before the first day " + first);
        }
        List<Argument<?>> selection = List.of(Argument.FROM, Argument.TO, Argument.OLDER_CONTRACTS, Argument.CONTRACT);
        boolean selects = selection.stream().map(Argument::key).anyMatch(arguments::containsKey)
                || arguments.containsKey(Argument.LOST_LINES.key())
                || arguments.containsKey(Argument.ANSWERED_LINES.key());
        if (verb.optional().containsAll(selection) && selects == arguments.containsKey(Argument.FILE_ID.key())) {
            throw Refusal.wrongInput(
                    selects
                            ? "--file leaves nothing to choose: leave out --from, --to and the options for contracts"
                            : "which files? give --file, --from and --to, or --older-contracts");
        }
    }
}
