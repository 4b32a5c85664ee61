package io.gavel.engine.admin;

import static io.gavel.schema.RejectReason.ALREADY_SO;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.NOT_RECONCILED;

import io.gavel.engine.command.CommandContext;
import io.gavel.engine.risk.AfterRestore;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;

/** The commands that end what a restore has left for an operator. */
record RestoreCommands(CommandContext context, Runnable resumeTrading)
{
    /** Emits AdminReport, and what comes of the changes of phase that have waited. */
    void onOpen()
    {
        final AfterRestore state = context.venue.afterRestore();
        if (context.answer(0, checkOpen(state)))
        {
            state.closed(false);
            resumeTrading.run();
        }
    }

    private RejectReason checkOpen(final AfterRestore state)
    {
        if (!state.isClosed())
        {
            return ALREADY_SO;
        }
        return state.awaitsReview && context.venue.behaviour().has(Feature.CLOSED_LOSSES) ? NOT_RECONCILED : NONE;
    }

    /** Emits AdminReport. */
    void onEndReview()
    {
        final AfterRestore state = context.venue.afterRestore();
        if (context.answer(0, state.awaitsReview ? NONE : ALREADY_SO))
        {
            state.awaitsReview = false;
        }
    }
}
