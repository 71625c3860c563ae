package io.landfall.system.release;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.landfall.contract.event.EventType;
import io.landfall.contract.json.Json;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.status.SystemStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The lists of a release's interface that are read from its models. A compatible change only adds lines.
 *
 * <p>{@code build/fixture/make} runs this source file on the jars of a release, so it uses no other test class.
 */
public enum ModelList {
    /** Variables of the local run with their defaults, and those of the swarm. */
    SETTINGS,
    /** Members of events and of ledger entries, with their types and values, and the arguments of commands. */
    EVENTS,
    /** Keys of {@code status --json}, with their types. */
    STATUS_KEYS,
    /** Classes of the distribution that have a main method. */
    MAIN_CLASSES,
    /** Public types and members of {@code contract/}, except those of packages named {@code internal}. */
    CONTRACT_API;

    private static final Pattern VARIABLE = Pattern.compile("(?m)^#?([A-Z][A-Z0-9_]*)=");
    private static final Pattern MAIN =
            Pattern.compile("(?:class|interface) ([\\w.$]+)[^}]*public static void main\\(");

    /** Takes the built tree whose jars are on the class path, and the folder for the lists. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        for (ModelList list : values()) {
            Files.write(Path.of(arguments[1], list.fileName()), list.read(Path.of(arguments[0])));
        }
    }

    String fileName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-') + ".txt";
    }

    SortedSet<String> read(Path tree) throws IOException, ReflectiveOperationException {
        SortedSet<String> lines = new TreeSet<>();
        switch (this) {
            case SETTINGS -> addSettings(tree, lines);
            case EVENTS -> addEvents(lines);
            case STATUS_KEYS -> addKeys("", Json.mapper().constructType(SystemStatus.class), lines);
            case MAIN_CLASSES -> addMainClasses(tree, lines);
            case CONTRACT_API -> addContractApi(tree, lines);
        }
        return lines;
    }

    private static void addSettings(Path tree, Set<String> lines) throws IOException {
        for (Setting setting : Setting.values()) {
            lines.add(setting.variable() + "=" + setting.defaultValue());
        }
        VARIABLE.matcher(Files.readString(tree.resolve("deploy/.env.example")))
                .results()
                .forEach(variable -> lines.add("swarm " + variable.group(1)));
    }

    private static void addEvents(Set<String> lines) throws IOException {
        for (EventType type : EventType.values()) {
            String file = "event/" + type.topic() + ".json";
            addSchema(type.topic() + " $", schema(file), file, List.of(), lines);
        }
        addSchema("ledger $", schema("ledger-entry.json"), "ledger-entry.json", List.of(), lines);
        for (JsonNode rule : schema("event/landfall.command.json").path("allOf")) {
            String verb = rule.at("/if/properties/verb/const").asText();
            rule.at("/then/properties/arguments/propertyNames/enum")
                    .forEach(name -> lines.add("landfall.command " + verb + " takes " + name.asText()));
        }
    }

    /** References are resolved, so that a definition may move; one that contains itself is followed once. */
    private static void addSchema(String path, JsonNode node, String file, List<JsonNode> parents, Set<String> lines)
            throws IOException {
        if (!node.isObject() || parents.contains(node)) {
            return;
        }
        List<JsonNode> visited =
                Stream.concat(parents.stream(), Stream.of(node)).toList();
        if (node.has("$ref")) {
            String[] reference = node.path("$ref").asText().split("#", 2);
            String target = reference[0].isEmpty()
                    ? file
                    : Path.of(file).resolveSibling(reference[0]).normalize().toString();
            addSchema(path, schema(target).requiredAt(reference[1]), target, visited, lines);
        }
        if (node.has("type")) {
            lines.add(path + " is " + node.path("type"));
        }
        node.path("enum").forEach(value -> lines.add(path + " may be " + value));
        node.path("required").forEach(name -> lines.add(path + "." + name.asText() + " is required"));
        for (Map.Entry<String, JsonNode> member : node.path("properties").properties()) {
            addSchema(path + "." + member.getKey(), member.getValue(), file, visited, lines);
        }
        for (JsonNode alternative : node.path("anyOf")) {
            addSchema(path, alternative, file, visited, lines);
        }
        addSchema(path + "[]", node.path("items"), file, visited, lines);
        addSchema(path + ".*", node.path("additionalProperties"), file, visited, lines);
    }

    private static JsonNode schema(String file) throws IOException {
        URL resource = EventType.class.getResource("/io/landfall/contract/schema/" + file);
        return Json.mapper().readTree(Objects.requireNonNull(resource, file).openStream());
    }

    private static void addKeys(String path, JavaType type, Set<String> lines) {
        if (type.isReferenceType() || type.isCollectionLikeType()) {
            addKeys(type.isReferenceType() ? path : path + "[]", type.getContentType(), lines);
        } else if (type.isRecordType()) {
            for (BeanPropertyDefinition key :
                    Json.mapper().getSerializationConfig().introspect(type).findProperties()) {
                addKeys(path + "." + key.getName(), key.getPrimaryType(), lines);
            }
        } else if (type.isEnumType()) {
            for (Object value : type.getRawClass().getEnumConstants()) {
                lines.add(path + " may be " + Json.pretty(value));
            }
        } else {
            lines.add(path + " is " + type.getRawClass().getSimpleName().toLowerCase(Locale.ROOT));
        }
    }

    /** With javap, because the libraries that these classes need are not on the class path. */
    private static void addMainClasses(Path tree, Set<String> lines) throws IOException {
        for (Path jar : ownJars(tree).values()) {
            List<String> arguments = new ArrayList<>(List.of("-public", "-cp", jar.toString()));
            if (!arguments.addAll(ownClasses(jar))) {
                continue;
            }
            StringWriter text = new StringWriter();
            PrintWriter out = new PrintWriter(text);
            if (ToolProvider.findFirst("javap").orElseThrow().run(out, out, arguments.toArray(String[]::new)) != 0) {
                throw new IOException("javap can't read " + jar + ": " + text);
            }
            MAIN.matcher(text.toString()).results().forEach(main -> lines.add(main.group(1)));
        }
    }

    private static void addContractApi(Path tree, Set<String> lines) throws IOException, ReflectiveOperationException {
        for (String name : ownClasses(Objects.requireNonNull(ownJars(tree).get("landfall-contract")))) {
            Class<?> type = Class.forName(name, false, Setting.class.getClassLoader());
            if (isPublic(type) && !name.contains(".internal.")) {
                members(type)
                        .forEach(member -> lines.add(
                                (name + ": " + member).replaceAll("io\\.landfall\\.contract\\.|java\\.lang\\.", "")));
            }
        }
    }

    private static boolean isPublic(Class<?> type) {
        return Modifier.isPublic(type.getModifiers()) && (!type.isMemberClass() || isPublic(type.getDeclaringClass()));
    }

    /** Inherited members count, so that a method may move to a supertype. */
    private static List<String> members(Class<?> type) {
        List<String> members = new ArrayList<>(List.of(type.isInterface() ? "interface" : "class"));
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(parent -> parent != Object.class)
                .forEach(parent -> members.add("extends " + parent.getName()));
        Stream.of(type.getConstructors()).forEach(constructor -> members.add("new" + signature(constructor)));
        for (Field field : type.getFields()) {
            members.add(member(field.getName(), field.getModifiers(), field.getGenericType()));
        }
        for (Method method : type.getMethods()) {
            if (!method.isSynthetic()
                    && method.getDeclaringClass().getName().startsWith("io.landfall.")
                    && !Set.of("equals", "hashCode", "toString").contains(method.getName())) {
                members.add(member(
                        method.getName() + signature(method), method.getModifiers(), method.getGenericReturnType()));
            }
        }
        return members;
    }

    private static String member(String name, int modifiers, Type type) {
        return (Modifier.isStatic(modifiers) ? "static " : "") + type.getTypeName() + " " + name;
    }

    private static String signature(Executable executable) {
        String exceptions = names(executable.getGenericExceptionTypes());
        return "(" + names(executable.getGenericParameterTypes()) + ")"
                + (exceptions.isEmpty() ? "" : " throws " + exceptions);
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }

    /** Landfall's jars in the distribution, by their names without the version. */
    private static Map<String, Path> ownJars(Path tree) throws IOException {
        Map<String, Path> jars = new TreeMap<>();
        for (Map.Entry<String, Integer> depth : Map.of(
                        "deploy/images", 4, "deploy/local/target", 2, "flink-job/target", 1)
                .entrySet()) {
            try (Stream<Path> files = Files.walk(tree.resolve(depth.getKey()), depth.getValue())) {
                files.filter(file -> file.getFileName().toString().matches("landfall-.*(?<!-tests)\\.jar"))
                        .sorted() // Maven leaves the jars of earlier versions
                        .forEach(jar -> jars.put(jar.getFileName().toString().replaceFirst("-\\d.*", ""), jar));
            }
        }
        return jars;
    }

    private static List<String> ownClasses(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.matches("io/landfall/[^-]*\\.class"))
                    .map(name -> name.substring(0, name.lastIndexOf('.')).replace('/', '.'))
                    .toList();
        }
    }
}
