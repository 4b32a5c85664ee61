package io.gavel.ops.apply;

import io.gavel.ops.csv.CsvRow;
import io.gavel.ops.yaml.Entry;
import io.gavel.ops.yaml.Mistake;
import io.gavel.text.TextException;

import java.math.BigDecimal;
import java.nio.file.Path;

/** A row of a CSV file as an entry of a list. */
final class CsvEntry extends Entry
{
    private final Path file;
    private final CsvRow row;

    CsvEntry(final Path file, final CsvRow row)
    {
        this.file = file;
        this.row = row;
    }

    @Override
    public String where(final String key)
    {
        return file + " line " + row.line();
    }

    @Override
    public String text(final String key)
    {
        return row.text(key).isBlank() ? null : row.text(key).strip();
    }

    @Override
    protected BigDecimal number(final String key)
    {
        try
        {
            return row.decimal(key);
        }
        catch (final TextException e)
        {
            throw new Mistake(e.getMessage());
        }
    }
}
