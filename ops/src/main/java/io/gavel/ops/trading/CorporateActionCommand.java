package io.gavel.ops.trading;

import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.GavelClient;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.CorporateChanges;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.VenueCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.math.BigDecimal;

/** Splits, dividends and changes of symbol. */
@Command(
    name = "corporate-action",
    description = "Split an asset, pay a dividend on it, or change its symbol.",
    subcommands = {
        CorporateActionCommand.Split.class,
        CorporateActionCommand.Dividend.class,
        CorporateActionCommand.Rename.class,
        CorporateActionCommand.Status.class,
    })
public final class CorporateActionCommand extends CommandGroup
{
    private static final String CASH = "The asset that is paid (default: the quote asset of its oldest instrument).";

    /** What all three actions take. */
    abstract static class OfAsset extends ChangeCommand
    {
        @Parameters(index = "0", paramLabel = "ASSET", description = "Its symbol.")
        String asset;

        @Mixin
        private RequestKey key;

        long key()
        {
            key.check(output);
            return key.value();
        }
    }

    /** Splits an asset. */
    @Command(name = "split", description = "Give each holder new shares for old ones, and cash for the fraction.")
    static final class Split extends OfAsset
    {
        @Parameters(index = "1", paramLabel = "NEW:OLD", description = "Such as 3:2, or 1:10 for a reverse split.")
        private String ratio;

        @Option(names = "--payer", paramLabel = "ACCOUNT",
            description = "Pays for fractions. A split such as 2:1 leaves none.")
        private long payerAccountId;

        @Option(names = "--price", paramLabel = "PRICE",
            description = "Of a new share, for fractions (default: the adjusted last or reference price).")
        private BigDecimal price;

        @Option(names = "--in", paramLabel = "ASSET", description = CASH)
        private String cash;

        @Override
        protected Change change()
        {
            return CorporateChanges.split(asset, ratio, new Payment(payerAccountId, price, cash), key());
        }
    }

    /** Pays a dividend. */
    @Command(name = "dividend", description = "Pay each holder an amount for each share, rounded down.")
    static final class Dividend extends OfAsset
    {
        @Parameters(index = "1", paramLabel = "AMOUNT", description = "For one share, with up to 12 decimals.")
        private BigDecimal amount;

        @Option(names = "--payer", required = true, paramLabel = "ACCOUNT", description = "The account that pays.")
        private long payerAccountId;

        @Option(names = "--in", paramLabel = "ASSET", description = CASH)
        private String cash;

        @Override
        protected Change change()
        {
            return CorporateChanges.dividend(asset, new Payment(payerAccountId, amount, cash), key());
        }
    }

    /** Changes a symbol. */
    @Command(name = "rename", description = "Give an asset another symbol, and the instruments named after it.")
    static final class Rename extends OfAsset
    {
        @Parameters(index = "1", paramLabel = "SYMBOL", description = "1 to 16 of A-Z, 0-9, '.', '-' and '/'.")
        private String symbol;

        @Override
        protected Change change()
        {
            return CorporateChanges.rename(asset, symbol, key());
        }
    }

    /** Shows the newest action. */
    @Command(name = "status", description = "Show the newest corporate action, and whether it has ended.")
    static final class Status extends VenueCommand
    {
        @Override
        public Integer call() throws IOException, InterruptedException
        {
            try (GavelClient client = venue.connectOperator(output))
            {
                final Change.Outcome status = CorporateChanges.status(client);
                output.print(status.document(), status.text());
                return 0;
            }
        }
    }
}
