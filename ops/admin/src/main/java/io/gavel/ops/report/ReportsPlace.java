package io.gavel.ops.report;

import io.gavel.reporter.Reports;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the option {@code --reports}: a reporter's directory, or the JDBC URL of its database. */
public final class ReportsPlace implements ITypeConverter<Reports>
{
    @Override
    public Reports convert(final String text)
    {
        try
        {
            return Reports.at(text);
        }
        catch (final IllegalArgumentException e)
        {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
