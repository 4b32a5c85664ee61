package io.gavel.gateway.outside;

import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Spoils messages, which have ' for ". Most stay JSON, so that they reach the handler. */
final class Mutations
{
    private static final Pattern VALUE = Pattern.compile("'[^']*'|[0-9][0-9.e-]*|\\[[^\\[\\]]*]|\\{[^{}]*}");
    private static final String CHARACTERS = "{}[]':,.-e09 \\\u0000\u00e9";
    private static final List<String> VALUES = List.of("null", "true", "0", "-1", "13", "1.5", "1e999999999",
        "1e-999999999", "9223372036854775807", "99999999999999999999", "0.0000000000000000001", "''", "'.'", "'x'",
        "'-0'", "'9999-12-31T23:59:59.9Z'", "[]", "{}", "[[]]", "[{}]", "[['1']]", "[null]", "[".repeat(2_000));

    private Mutations()
    {
    }

    static String[] of(final Random random, final List<String> samples, final int count)
    {
        return Stream.generate(() -> mutate(random, samples.get(random.nextInt(samples.size()))))
            .limit(count).toArray(String[]::new);
    }

    private static String mutate(final Random random, final String sample)
    {
        final int at = random.nextInt(sample.length());
        final List<MatchResult> values = VALUE.matcher(sample.substring(0, at).replaceAll("[\\[{]", " ") +
            sample.substring(at)).results().toList();
        final MatchResult value = values.get(random.nextInt(values.size()));
        return switch (random.nextInt(6))
        {
            case 0 -> sample.substring(0, at);
            case 1 -> sample.substring(0, at) + CHARACTERS.charAt(random.nextInt(CHARACTERS.length())) +
                sample.substring(at + 1);
            default -> sample.substring(0, value.start()) + VALUES.get(random.nextInt(VALUES.size())) +
                sample.substring(value.end());
        };
    }
}
