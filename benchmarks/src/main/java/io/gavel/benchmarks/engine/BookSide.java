package io.gavel.benchmarks.engine;

/** A side that runs the flow's arrays, and writes what happens into a {@link ReportBuffer}. */
abstract class BookSide implements EngineSide
{
    final OrderFlow flow;
    final ReportBuffer reports;

    BookSide(final OrderFlow flow, final ReportBuffer reports)
    {
        this.flow = flow;
        this.reports = reports;
    }

    @Override
    public final void drain(final FlowDigest digest)
    {
        reports.drain(digest);
    }

    @Override
    public final void discard()
    {
        reports.clear();
    }
}
