package io.gavel.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The README and the manual without its internals. Chooses the lines of a {@link ReleasedList} that they show. */
final class UserDocs
{
    private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`]+`");
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Pattern TYPE = Pattern.compile("(?<![\\w.$])(?:[a-z]+\\.)*[A-Z][\\w$]*");
    private static final Pattern MEMBER = Pattern.compile("^(?:\\.| protected )(\\w+)");

    private final String text;
    private final String code;
    private final Set<String> codeWords;

    UserDocs(final String text)
    {
        this.text = text;
        code = find(CODE, text).collect(Collectors.joining("\n"));
        codeWords = find(WORD, code).collect(Collectors.toSet());
    }

    /** The docs of the checkout that a folder is in. */
    static UserDocs around(final Path folder) throws IOException
    {
        Path root = folder.toAbsolutePath();
        while (!Files.exists(root.resolve("docs/index.md")))
        {
            root = root.getParent();
        }
        final Path internals = root.resolve("docs/internals");
        final StringBuilder text = new StringBuilder(Files.readString(root.resolve("README.md")));
        try (Stream<Path> files = Files.walk(root.resolve("docs")))
        {
            for (final Path page : files.filter(f -> f.toString().endsWith(".md") && !f.startsWith(internals)).toList())
            {
                text.append('\n').append(Files.readString(page));
            }
        }
        return new UserDocs(text.toString());
    }

    /** The lines of the list of this name that a release promises. */
    List<String> shown(final String list, final List<String> lines)
    {
        final Predicate<String> isShown = switch (list)
        {
            case "sdk", "sandbox", "event-stream", "itch" -> shownJava(lines)::contains;
            case "commands" -> this::showsCommand;
            case "configuration", "metrics" -> line -> text.contains(line.split(" ")[1]);
            // The manual links the OpenAPI documents as its reference, and those of Binance and Alpaca.
            case "openapi", "routes" -> _ -> true;
            default -> this::showsField;
        };
        return lines.stream().filter(isShown).toList();
    }

    private boolean showsCommand(final String line)
    {
        final String[] words = line.split(" (?=[-#\\[]|requires )| = ");
        final boolean isFlag = words.length > 1 && words[1].startsWith("-") && !line.contains(" requires ");
        final String command = words[0].replaceFirst("^gavel drill (?=.)", "");
        return text.contains(command) && (!isFlag || text.contains(words[1].split(" ")[0]));
    }

    /** A line of {@code Calls}: an API or the word gavel, the call, and the path of a field in its answer. */
    private boolean showsField(final String line)
    {
        final String[] callAndPath = line.split(" = ")[0].split(" (?=[.\\[])", 2);
        final String[] call = callAndPath[0].split(" ", 2);
        final boolean isWholeAnswer = callAndPath.length == 1;
        return switch (call[0])
        {
            case "binance", "alpaca" -> true;
            case "gavel" -> isWholeAnswer || showsAsJson(call[1]);
            case "node", "backup" -> isWholeAnswer || find(WORD, callAndPath[1]).allMatch(codeWords::contains);
            // The list openapi has the fields of the other documented APIs.
            default -> false;
        };
    }

    private boolean showsAsJson(final String command)
    {
        final Pattern named = Pattern.compile("(gavel |`)" + Pattern.quote(command) + "[ `]");
        return text.lines().anyMatch(line -> line.contains("--json") && named.matcher(line).find());
    }

    /** The shown members of the types that the docs name, and of the types that those members take and return. */
    private Set<String> shownJava(final List<String> lines)
    {
        final Set<String> all = Set.copyOf(lines);
        final Set<String> types = lines.stream().map(UserDocs::owner)
            .filter(type -> codeWords.containsAll(List.of(withoutPackage(type).split("\\$"))))
            .collect(Collectors.toCollection(HashSet::new));
        Set<String> shown;
        do
        {
            shown = lines.stream().filter(line -> types.contains(owner(line)) && showsMember(line, all))
                .collect(Collectors.toSet());
        }
        while (types.addAll(shown.stream().flatMap(line -> find(TYPE, line)).toList()));
        return shown;
    }

    private boolean showsMember(final String line, final Set<String> all)
    {
        final String owner = owner(line);
        final String rest = line.substring(owner.length());
        if (rest.startsWith(" new("))
        {
            return code.contains("new " + withoutPackage(owner).replace('$', '.') + "(");
        }
        // A program that gets an answer may read all of it, and a listener is called by all its methods.
        final boolean isData = rest.endsWith(" = enum constant") ||
            all.contains(owner + " is a Record") && rest.matches("\\.\\w+\\(\\) = (?!static ).*");
        final boolean isCallback = owner.endsWith("Listener") || rest.startsWith(" protected ");
        return isData || isCallback || MEMBER.matcher(rest).results().allMatch(m -> codeWords.contains(m.group(1)));
    }

    private static String owner(final String line)
    {
        return find(TYPE, line).findFirst().orElseThrow();
    }

    private static String withoutPackage(final String type)
    {
        return type.substring(type.lastIndexOf('.') + 1);
    }

    private static Stream<String> find(final Pattern pattern, final String text)
    {
        return pattern.matcher(text).results().map(MatchResult::group);
    }
}
