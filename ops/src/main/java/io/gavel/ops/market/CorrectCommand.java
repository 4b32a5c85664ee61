package io.gavel.ops.market;

import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.MarketChanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.math.BigDecimal;

/** Gives a trade other terms. */
@Command(name = "correct", description = "Give a trade another price, or a lower quantity.")
public final class CorrectCommand extends ChangeCommand
{
    @Parameters(index = "0", paramLabel = "MATCH_ID", description = "The trade's match id.")
    private long matchId;

    @Option(names = "--symbol", required = true, paramLabel = "SYMBOL",
        description = "The symbol of the trade's instrument.")
    private String symbol;

    @Option(names = "--price", required = true, paramLabel = "PRICE",
        description = "The corrected price. Give the old price to keep it.")
    private BigDecimal price;

    @Option(names = "--quantity", required = true, paramLabel = "SHARES",
        description = "The corrected quantity, at most what was traded. Give the old quantity to keep it.")
    private BigDecimal quantity;

    @Override
    protected Change change()
    {
        return MarketChanges.correct(matchId, symbol, price, quantity);
    }
}
