package io.gavel.ops.report;

import io.gavel.ops.cli.Errors;
import io.gavel.reporter.Reports;
import picocli.CommandLine.ITypeConverter;

/** Reads the option {@code --reports}: a reporter's directory, or the JDBC URL of its database. */
public final class ReportsPlace implements ITypeConverter<Reports>
{
    @Override
    public Reports convert(final String text)
    {
        return Errors.converted(text, Reports::at);
    }
}
