package io.gavel.ops.market;

import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.MarketChanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a trade void. */
@Command(name = "bust", description = "Reverse a trade: money, shares and fees go back.")
public final class BustCommand extends ChangeCommand
{
    @Parameters(index = "0", paramLabel = "MATCH_ID", description = "The trade's match id.")
    private long matchId;

    @Option(names = "--symbol", required = true, paramLabel = "SYMBOL",
        description = "The symbol of the trade's instrument, so that a mistyped match id busts no trade of another.")
    private String symbol;

    @Override
    protected Change change()
    {
        return MarketChanges.bust(matchId, symbol);
    }
}
