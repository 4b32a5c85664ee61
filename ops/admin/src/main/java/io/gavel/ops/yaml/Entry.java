package io.gavel.ops.yaml;

import picocli.CommandLine.TypeConversionException;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Values by their keys: a mapping of YAML, or a row of a table. A key that is absent or has no value gives null, or the
 * value that the caller names. A value of the wrong form is a {@link Mistake}.
 */
public abstract class Entry
{
    private static final int DIGITS_MAX = 40;

    /** {@code FILE line N} of a key, or of the entry itself where the key is null or absent. */
    public abstract String where(String key);

    public abstract String text(String key);

    /** A list, which may be written as one text with spaces or commas. */
    public List<String> texts(final String key)
    {
        final String text = text(key);
        return text == null ? null : List.of(text.split("[\\s\\h,;]+"));
    }

    /** A number, without any check of its size. */
    protected BigDecimal number(final String key)
    {
        return parse(key, BigDecimal::new, "a number such as 320.14", null);
    }

    public final Mistake mistake(final String key, final String problem)
    {
        return new Mistake(where(key) + ": " + problem);
    }

    public final Mistake expected(final String key, final String form)
    {
        return mistake(key, key + " is \"" + text(key) + "\", expected " + form);
    }

    public final String text(final String key, final String otherwise)
    {
        return text(key) == null ? otherwise : text(key);
    }

    public final String required(final String key)
    {
        if (text(key) == null)
        {
            throw mistake(key, key + " is missing");
        }
        return text(key);
    }

    /** A required text that matches a regular expression. */
    public final String matching(final String key, final String regex, final String form)
    {
        if (!required(key).matches(regex))
        {
            throw expected(key, form);
        }
        return text(key);
    }

    public final BigDecimal decimal(final String key, final BigDecimal otherwise)
    {
        final BigDecimal number = number(key);
        // Arithmetic on 1e999999999 would not end.
        if (number != null && (Math.abs((long)number.scale()) > DIGITS_MAX || number.precision() > DIGITS_MAX))
        {
            throw expected(key, "a number of at most " + DIGITS_MAX + " digits");
        }
        return number == null ? otherwise : number;
    }

    public final int whole(final String key, final int least, final int most, final int otherwise)
    {
        final BigDecimal number = decimal(key, null);
        if (number != null && (number.stripTrailingZeros().scale() > 0 ||
            number.compareTo(BigDecimal.valueOf(least)) < 0 || number.compareTo(BigDecimal.valueOf(most)) > 0))
        {
            throw expected(key, "a whole number from " + least + " to " + most);
        }
        return number == null ? otherwise : number.intValueExact();
    }

    public final boolean flag(final String key, final boolean otherwise)
    {
        return switch (text(key, Boolean.toString(otherwise)).toLowerCase(Locale.ROOT))
        {
            case "true", "yes" -> true;
            case "false", "no" -> false;
            default -> throw expected(key, "true or false");
        };
    }

    /** One of these constants, in any case. */
    public final <E extends Enum<E>> E choice(final String key, final Collection<E> choices, final E otherwise)
    {
        return text(key) == null ? otherwise : choices.stream().filter(each -> each.name().equalsIgnoreCase(text(key)))
            .findFirst().orElseThrow(() -> expected(key, "one of " + choices));
    }

    /** What a parser makes of the text. {@code form} tells a person what it takes. */
    public final <T> T parse(final String key, final Function<String, T> parser, final String form, final T otherwise)
    {
        return text(key) == null ? otherwise : parsed(key, text(key), parser, form);
    }

    /** What a parser makes of each text of a list. */
    public final <T> Collection<T> parseEach(
        final String key, final Function<String, T> parser, final String form, final Collection<T> otherwise)
    {
        if (texts(key) == null)
        {
            return otherwise;
        }
        final List<T> values = new ArrayList<>();
        texts(key).forEach(text -> values.add(parsed(key, text, parser, form)));
        return values;
    }

    private <T> T parsed(final String key, final String text, final Function<String, T> parser, final String form)
    {
        try
        {
            return parser.apply(text);
        }
        catch (final IllegalArgumentException | DateTimeException | TypeConversionException e)
        {
            throw mistake(key, key + " is \"" + text + "\", expected " + form);
        }
    }
}
