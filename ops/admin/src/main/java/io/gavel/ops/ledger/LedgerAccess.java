package io.gavel.ops.ledger;

import io.gavel.client.PaymentArchive;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.http.TraderReports;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import java.util.Map;

/** Reads a reporter's ledger. {@link ReporterPlugin} makes one. */
public interface LedgerAccess
{
    /** Reads the option {@code --reports}: a reporter's directory, or the JDBC URL of its database. */
    final class Converter implements ITypeConverter<LedgerAccess>
    {
        @Override
        public LedgerAccess convert(final String text)
        {
            try
            {
                return Errors.converted(text, ReporterPlugin.load()::ledgerAt);
            }
            catch (final CommandFailure e)
            {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    /**
     * The ledgers of a whole venue, whose shard 0 has this one.
     *
     * @param places of the other shards' ledgers, by shard id.
     * @throws IllegalArgumentException unless the ids count from 1 without holes.
     */
    LedgerAccess withShards(Map<Integer, String> places);

    /** The reports that a client gateway serves to each trader. */
    TraderReports traderReports();

    /** The payments, also those that the venue has forgotten. */
    PaymentArchive payments();

    /**
     * The last event that the ledger has.
     *
     * @throws CommandFailure if the ledger is missing, or can't be read.
     */
    long eventSeq();
}
