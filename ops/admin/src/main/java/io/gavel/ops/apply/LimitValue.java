package io.gavel.ops.apply;

import io.gavel.ops.yaml.Entry;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of a limit in a market file. Its asset may follow the number, as in {@code 50000 USD}, or have the key
 * {@code asset}.
 *
 * @param number null where the limit is taken away.
 * @param asset  a symbol; null where the entry names none.
 */
record LimitValue(BigDecimal number, String asset)
{
    static final String NONE = "none";

    private static final Pattern WITH_ASSET = Pattern.compile("(-?[0-9]{1,20}(?:\\.[0-9]{1,20})?)\\h+(\\p{L}\\S*)");

    static LimitValue of(final Entry entry)
    {
        final String text = entry.required("value");
        final String asset = entry.text("asset");
        final Matcher parts = WITH_ASSET.matcher(text);
        if (!parts.matches())
        {
            return new LimitValue(NONE.equalsIgnoreCase(text) ? null : entry.decimal("value", null), asset);
        }
        if (asset != null && !asset.equals(parts.group(2)))
        {
            throw entry.expected("value", "an amount of " + asset + ", which is this limit's asset");
        }
        return new LimitValue(new BigDecimal(parts.group(1)), parts.group(2));
    }
}
