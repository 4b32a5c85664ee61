package io.gavel.ops.apply;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.cli.WaitingChanges;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** One change of a {@link Plan}. */
final class Step
{
    /** In this order a plan is carried out. A stage begins when the venue has answered all of the one before. */
    enum Stage
    {
        ASSETS("assets"),
        OUTSIDE_IDS("outside ids"),
        SHARDS("assets on shards"),
        DAYS("calendars"),
        LISTINGS("listings"),
        TERMS("terms of instruments"),
        PARTICIPANTS("participants"),
        ROLES("roles and lock-outs"),
        PARTICIPANT_TERMS("LEIs and required terms"),
        ACCOUNTS("accounts"),
        BALANCES("opening balances"),
        FEES("fees"),
        FUNDING("funding terms"),
        CLEARED_LIMITS("limits that are taken away"),
        LIMITS("limits"),
        STATUSES("statuses of accounts"),
        DELISTINGS("delistings"),
        FIX_SESSIONS("FIX sessions"),
        // After it, most changes would need a second person.
        CONTROL("funding terms that begin two-person control");

        final String noun;

        Stage(final String noun)
        {
            this.noun = noun;
        }

        /** Whether later stages need what it makes, so that they can't begin while a change of it is a proposal. */
        boolean isNeededLater()
        {
            return this == PARTICIPANTS || this == ROLES;
        }
    }

    /** Sends the command. It gives null where there is no report to wait for. */
    interface Action
    {
        CompletableFuture<AdminReport> begin(GavelOperator operator) throws IOException, InterruptedException;
    }

    /** The id of a participant or an account: known already, or the result of the step that adds it. */
    record Id(long known, Step adding)
    {
        static Id of(final long known)
        {
            return new Id(known, null);
        }

        static Id of(final Step adding)
        {
            return new Id(Long.MIN_VALUE, adding);
        }

        boolean isNew()
        {
            return adding != null;
        }

        /** For a later step of the plan. */
        long get() throws InterruptedException
        {
            return isNew() ? AdminReports.resultOf(adding.answer) : known;
        }
    }

    final String where;
    final String sentence;
    private final Action action;
    private CompletableFuture<AdminReport> answer;

    Step(final String where, final String sentence, final Action action)
    {
        this.where = where;
        this.sentence = sentence;
        this.action = action;
    }

    void begin(final GavelOperator operator) throws IOException, InterruptedException
    {
        answer = action.begin(operator);
    }

    /**
     * Waits for the venue's answer, and throws where it refused, or a restriction has missed a shard.
     *
     * @return false where the change waits for a second person.
     */
    boolean finish(final WaitingChanges proposed) throws InterruptedException
    {
        if (answer == null)
        {
            return true;
        }
        if (proposed.add(VenueOptions.await(answer)))
        {
            return false;
        }
        AdminReports.doneEverywhere(answer);
        return true;
    }
}
