package io.landfall.contract.message;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Finds each {@code Message.of("…").with("…", …)} in the main sources of all modules, with the compiler's parser. */
final class MessageCalls extends TreeScanner<Void, String> {
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");

    private final List<Call> calls = new ArrayList<>();

    record Call(String file, String code, Set<String> names) {}

    private MessageCalls() {}

    static List<Call> in(Path project) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        MessageCalls scanner = new MessageCalls();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null,
                    files,
                    null,
                    List.of("-proc:none"),
                    null,
                    files.getJavaFileObjectsFromPaths(sources(project)));
            for (CompilationUnitTree unit : task.parse()) {
                scanner.scan(unit, unit.getSourceFile().getName());
            }
        }
        return scanner.calls;
    }

    private static List<Path> sources(Path module) throws IOException {
        List<Path> sources = new ArrayList<>();
        Matcher child = MODULE.matcher(Files.readString(module.resolve("pom.xml")));
        while (child.find()) {
            sources.addAll(sources(module.resolve(child.group(1))));
        }
        Path main = module.resolve("src/main/java");
        if (Files.isDirectory(main)) {
            try (Stream<Path> all = Files.walk(main)) {
                for (Path file : all.filter(Files::isRegularFile).toList()) {
                    if (Files.readString(file).contains("Message.of(")) {
                        sources.add(file);
                    }
                }
            }
        }
        return sources;
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, String file) {
        Set<String> names = new TreeSet<>();
        List<ExpressionTree> arguments = new ArrayList<>();
        ExpressionTree link = call;
        while (link instanceof MethodInvocationTree method
                && method.getMethodSelect() instanceof MemberSelectTree member
                && !method.getArguments().isEmpty()
                && method.getArguments().get(0) instanceof LiteralTree literal) {
            if (member.toString().equals("Message.of")) {
                calls.add(new Call(file, String.valueOf(literal.getValue()), names));
                return scan(arguments, file);
            }
            if (!member.getIdentifier().contentEquals("with")) {
                break;
            }
            names.add(String.valueOf(literal.getValue()));
            arguments.addAll(method.getArguments());
            link = member.getExpression();
        }
        return super.visitMethodInvocation(call, file);
    }
}
