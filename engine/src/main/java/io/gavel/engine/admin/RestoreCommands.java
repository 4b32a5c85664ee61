package io.gavel.engine.admin;

import static io.gavel.schema.RejectReason.ALREADY_SO;
import static io.gavel.schema.RejectReason.NONE;

import io.gavel.engine.AfterRestore;
import io.gavel.engine.command.CommandContext;

/** The commands that end what a restore has left for an operator. */
record RestoreCommands(CommandContext context, Runnable resumeTrading)
{
    /** Emits AdminReport, and what comes of the changes of phase that have waited. */
    void onOpen()
    {
        final AfterRestore state = context.venue.afterRestore();
        if (context.answer(0, state.isClosed() ? NONE : ALREADY_SO))
        {
            state.closed(false);
            resumeTrading.run();
        }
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
