package io.gavel.cluster.config;

import io.gavel.settings.Settings;
import io.gavel.settings.Units;

import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Reads the text of one setting; each failure names the key, the value and the form that was expected. */
final class SettingText
{
    private static final int DIGITS_MAX = 12;

    private final NodeSetting setting;
    private final Settings settings;
    private final String text;

    SettingText(final NodeSetting setting, final String text)
    {
        if (null == text || (text.isBlank() && !"".equals(setting.defaultValue(NodeProfile.SMALL))))
        {
            throw new ConfigurationException(
                setting.key() + " is not set: give it " + setting.form() +
                ", in the configuration file or as a system property");
        }
        this.setting = setting;
        settings = new Settings(key -> text, (key, given, fault, expected) -> new ConfigurationException(wrong(
            switch (fault)
            {
                case NO_NUMBER -> "is no number";
                case OUT_OF_RANGE -> "is out of range";
                case OTHER -> "is neither";
            })));
        this.text = settings.text(setting.key(), "");
    }

    String text()
    {
        return text;
    }

    int integer(final int min, final int max)
    {
        return (int)settings.number(setting.key(), min, max, setting.form());
    }

    long durationNs(final long minNs, final long maxNs)
    {
        final long ns = Units.time(text, TimeUnit.NANOSECONDS, DIGITS_MAX, "ns", "us", "ms", "s", "m", "h", "d");
        if (Units.MALFORMED == ns || Long.MAX_VALUE == ns)
        {
            throw new ConfigurationException(wrong(Units.MALFORMED == ns ? "is no duration" : "is too long"));
        }
        return inRange(ns, minNs, maxNs, SettingText::durationText);
    }

    long bytes(final long min, final long max)
    {
        final long bytes = Units.bytes(text, DIGITS_MAX, "", "k", "m", "g");
        if (Units.MALFORMED == bytes)
        {
            throw new ConfigurationException(wrong("is no number of bytes"));
        }
        return inRange(bytes, min, max, SettingText::bytesText);
    }

    long limit(final ToLongFunction<String> parser, final long min, final String minText)
    {
        final long value = Settings.parsed(() -> parser.applyAsLong(text),
            e -> new ConfigurationException(setting.key() + "=" + text + " can't be read: " + e.getMessage(), e));
        if (value < min)
        {
            throw new ConfigurationException(setting.key() + "=" + text + " is too small: expected " + minText +
                " or more, or unlimited");
        }
        return value;
    }

    int powerOfTwo(final long min, final long max)
    {
        final long value = bytes(min, max);
        if (Long.bitCount(value) != 1)
        {
            throw new ConfigurationException(wrong("is no power of two"));
        }
        return (int)value;
    }

    int multipleOf(final int unit, final long min, final long max)
    {
        final long value = bytes(min, max);
        if (value % unit != 0)
        {
            throw new ConfigurationException(wrong("is no multiple of " + unit));
        }
        return (int)value;
    }

    boolean bool()
    {
        return settings.bool(setting.key(), "");
    }

    <E extends Enum<E>> E oneOf(final Class<E> type)
    {
        // Some of the names are Aeron's, which has underscores in them.
        return Stream.of(type.getEnumConstants())
            .filter((each) -> each.name().equalsIgnoreCase(text) ||
                each.name().replace('_', '-').equalsIgnoreCase(text))
            .findFirst().orElseThrow(() -> new ConfigurationException(wrong("is not known")));
    }

    private long inRange(final long value, final long min, final long max, final LongFunction<String> shown)
    {
        if (value < min || value > max)
        {
            throw new ConfigurationException(
                wrong("is out of range") + ", from " + shown.apply(min) + " to " + shown.apply(max));
        }
        return value;
    }

    private static String durationText(final long ns)
    {
        return ns % 60_000_000_000L == 0 ? ns / 60_000_000_000L + "m" :
            ns % 1_000_000L == 0 ? ns / 1_000_000L + "ms" : ns / 1_000L + "us";
    }

    private static String bytesText(final long bytes)
    {
        return bytes >= 1 << 30 ? (bytes >> 30) + "g" : bytes >= 1 << 20 ? (bytes >> 20) + "m" : (bytes >> 10) + "k";
    }

    private String wrong(final String what)
    {
        return setting.key() + "=" + text + " " + what + ": expected " + setting.form();
    }
}
