package io.gavel.gateway.feed;

import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.EventNode;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Logger;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class SourceSelectorTest
{
    private static final Logger LOG = Logger.getLogger(SourceSelector.class.getName());
    private static final Checkpoint AMID_THE_FIRST_BATCH = new Checkpoint(1, 32);

    private final FeedCounters counters = new FeedCounters();
    private final AtomicReference<ReplaySource> source = new AtomicReference<>();

    @AfterEach
    void leaveLog()
    {
        LOG.setFilter(null);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHoldARefusalAgainstANodeUnlessTheFeedHasGoneBackMeanwhile(
        final boolean goesBack, @TempDir final Path directory) throws IOException
    {
        final Members members = EventNode.freeMembers(1);
        try (EventNode node = new EventNode(members.nodes().get(0), directory).start();
            FeedDriver driver = new FeedDriver(DriverDirectory.create(), "test");
            SourceSelector selector =
                new SourceSelector(new EventFeed.Context().aeron(driver.aeron()).members(members), counters))
        {
            node.publish(new EventEncoder().deposit(1, 1).deposit(1, 2).batch());
            counters.reached = AMID_THE_FIRST_BATCH;
            counters.isProven = true;
            // The selector logs a refusal after it has come, and before it acts on it.
            LOG.setFilter(line ->
            {
                if (goesBack && line.getMessage().contains("refused the replay"))
                {
                    selector.goBack(() -> counters.reached = Checkpoint.BEGINNING);
                }
                return true;
            });

            selector.wish(0, -1, null);
            selector.start();

            await().until(() -> counters.mismatches() > 0 || null != source.updateAndGet(none -> selector.poll()));
            CloseHelper.close(source.get());
            assertEquals(goesBack ? 0 : 1, counters.mismatches());
            assertEquals(goesBack, null != source.get());
        }
    }
}
