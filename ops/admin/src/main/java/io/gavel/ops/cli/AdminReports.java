package io.gavel.ops.cli;

import io.gavel.client.AdminReport;
import java.util.concurrent.CompletableFuture;

/** Answers to what an operator asked for. */
public final class AdminReports
{
    private AdminReports()
    {
    }

    /**
     * Waits for an answer that says it was done.
     *
     * @throws CommandFailure where the venue refused, with its reason.
     */
    public static AdminReport accepted(final CompletableFuture<AdminReport> answer) throws InterruptedException
    {
        final AdminReport report = VenueOptions.await(answer);
        if (report.proposalId() != 0)
        {
            throw new CommandFailure("not done yet: it waits for a second person, who runs ./gavel proposal confirm " +
                report.proposalId() + " --participant NAME --why TEXT, or confirms it in the console");
        }
        if (report.isRejected())
        {
            throw new CommandFailure(Rejections.sentence(report.rejectReason()));
        }
        return report;
    }

    /** As {@link #accepted}, but it also fails where a restriction has missed a shard. */
    public static AdminReport doneEverywhere(final CompletableFuture<AdminReport> answer) throws InterruptedException
    {
        final AdminReport report = accepted(answer);
        if (report.hasMissedShards())
        {
            throw new CommandFailure("the change is stored, but " + report.why());
        }
        return report;
    }

    /** The id or the count in an answer that was {@link #accepted}. */
    public static long resultOf(final CompletableFuture<AdminReport> answer) throws InterruptedException
    {
        return accepted(answer).resultId();
    }
}
