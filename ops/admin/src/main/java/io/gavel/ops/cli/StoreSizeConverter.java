package io.gavel.ops.cli;

import io.gavel.gateway.projection.Retention;
import picocli.CommandLine.ITypeConverter;

/** Reads the size that a store may have, in bytes; 0 for no limit. */
public final class StoreSizeConverter implements ITypeConverter<Long>
{
    @Override
    public Long convert(final String text)
    {
        return Errors.converted(text, Retention::parseSize);
    }

    /** The limits of two options, each null where it is not given. A number of days out of range is refused. */
    public static Retention retention(
        final String daysOption, final Integer days, final Long bytes, final Output output)
    {
        if (days != null)
        {
            output.checkRange(daysOption, days, 0, 36_500);
        }
        return new Retention(days == null ? Retention.NOT_GIVEN : days, bytes == null ? Retention.NOT_GIVEN : bytes);
    }
}
