package io.gavel.benchmarks.engine;

import java.util.List;

/** One of those that are measured. */
public record SideKind(String name, EngineSide.Preparation preparation)
{
    /** The books of this exchange alone. */
    public static final String BOOK = "book";

    /** The whole state machine of this exchange. */
    public static final String COMMAND_PATH = "command path";

    /** The peer that ratios are given to first. */
    public static final String EXCHANGE_CORE = "exchange-core";

    /** Another peer. */
    public static final String PARITY = "parity-match";

    /** The whole pipeline of exchange-core, with risk and balances. */
    static final String PIPELINE = "pipeline";

    /** The command path, with a UUID as each client order id. */
    static final String RANDOM_IDS = "random ids";

    /** The command path, with many commands in each entry of the log. */
    static final String BATCHES = "batches";

    /** All of them: this exchange's first. */
    public static List<SideKind> all()
    {
        return List.of(
            new SideKind(BOOK, GavelBookSide::prepare),
            new SideKind(COMMAND_PATH, CommandPathSide::prepare),
            new SideKind(EXCHANGE_CORE, flow -> () -> ExchangeCoreSide.direct(flow)),
            new SideKind(PARITY, flow -> () -> new ParitySide(flow)));
    }

    /** Those that do all that an order needs: the command path, its variants, and a peer. */
    static List<SideKind> wholePaths()
    {
        return List.of(
            new SideKind(COMMAND_PATH, CommandPathSide::prepare),
            new SideKind(RANDOM_IDS, flow -> CommandPathSide.prepare(flow, CommandPathSide.Input.RANDOM_IDS)),
            new SideKind(BATCHES, flow -> CommandPathSide.prepare(flow, CommandPathSide.Input.BATCHES)),
            new SideKind(PIPELINE, PipelineSide::prepare));
    }

    /**
     * Those that tell how cost grows.
     *
     * @return this exchange's first.
     */
    static List<SideKind> in(final VenueShape venue)
    {
        return List.of(
            new SideKind(COMMAND_PATH, flow -> CommandPathSide.prepare(flow, venue, CommandPathSide.Input.PLAIN)),
            new SideKind(BOOK, GavelBookSide::prepare),
            new SideKind(EXCHANGE_CORE, flow -> () -> ExchangeCoreSide.direct(flow)));
    }

    /** Whether it is of this exchange: false for a peer. */
    public boolean isOwn()
    {
        return BOOK.equals(name) || COMMAND_PATH.equals(name);
    }
}
