package io.gavel.events;

import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.EventNode;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.schema.BalanceAdjustedDecoder;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A venue has made deposits of 1 to 5, of which a restore keeps two. */
@Tag("slow")
@Timeout(60)
class VenueEventsTest
{
    private static final long LATER_NS = EventEncoder.FIRST_TIME_NS + 3_600_000_000_000L;

    @TempDir
    Path directory;
    private final List<Long> deposits = new ArrayList<>();
    private final List<LostEvents> lost = new ArrayList<>();
    private final TypedEvents listener =
        new TypedEvents().on(new BalanceAdjustedDecoder(), event -> deposits.add(event.deltaMinor())).onLost(lost::add);
    private Members members;
    private EventNode node;
    private VenueEvents venue;

    @BeforeEach
    void start() throws IOException
    {
        members = EventNode.freeMembers(1);
        node = new EventNode(members.nodes().get(0), directory.resolve("first")).start();
        deposit(new EventEncoder(), 1, 5);
        venue = new VenueEvents(members, ArchiveCredentials.NONE);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.quietCloseAll(venue, node);
    }

    private EventEncoder deposit(final EventEncoder events, final long first, final long last)
    {
        LongStream.rangeClosed(first, last).forEach(amount -> node.publish(events.deposit(1, amount).batch()));
        return events;
    }

    /** The restored venue has made so many deposits, from 101 on. */
    private void restore(final int later, final int previousEpoch)
    {
        node.close();
        node = new EventNode(members.nodes().get(0), directory.resolve("restored")).start();
        final EventEncoder events = deposit(new EventEncoder(), 1, 2);
        node.publish(events.at(LATER_NS).epoch(9, previousEpoch).batch());
        deposit(events, 101, 100 + later);
    }

    private Checkpoint read(final Checkpoint from, final RestorePolicy policy)
    {
        return venue.follow(venue.feed().from(from).onRestore(policy).listener(listener), EventFeed::isLive)
            .checkpoint();
    }

    /** The restored recording ends before the follower's place, at it, or behind it. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 6})
    void shouldGoBackToWhereTheVenueWasRestored(final int later)
    {
        final Checkpoint before = read(Checkpoint.BEGINNING, RestorePolicy.STOP);
        restore(later, 0);
        deposits.clear();

        final Checkpoint after = read(before, RestorePolicy.GO_BACK);

        assertEquals(List.of("2 5 9"),
            lost.stream().map(each -> each.keptSeq() + " " + each.lastSeq() + " " + each.epoch()).toList());
        assertEquals(LongStream.rangeClosed(101, 100 + later).boxed().toList(), deposits);
        assertEquals(List.of(3L + later, 1L, 9L), List.of(after.eventSeq(), after.venueId(), (long)after.epoch()));
    }

    @Test
    void shouldGoBackFromThePlaceOfALostSnapshot()
    {
        final Checkpoint last = read(Checkpoint.BEGINNING, RestorePolicy.STOP);
        final long end = node.publish(new EventEncoder().skip(5).at(last.timeNs() + 1).deposit(1, 6).batch());
        restore(6, 0);
        deposits.clear();

        read(new Checkpoint(6, end, -last.timeNs() - 1, 1, 0), RestorePolicy.GO_BACK);

        assertEquals(LongStream.rangeClosed(101, 106).boxed().toList(), deposits);
    }

    @Test
    void shouldGoBackFromALostSnapshotWhereItComesBeforeTheEpoch()
    {
        final Checkpoint last = read(Checkpoint.BEGINNING, RestorePolicy.STOP);
        final long end = node.publish(new EventEncoder().skip(5).at(last.timeNs() + 1).deposit(1, 6).batch());
        node.close();
        node = new EventNode(members.nodes().get(0), directory.resolve("restored")).start();
        final EventEncoder events = deposit(new EventEncoder(), 1, 2);
        deposits.clear();

        venue.follow(venue.feed().from(new Checkpoint(6, end, -last.timeNs() - 1, 1, 0))
            .onRestore(RestorePolicy.GO_BACK).listener(listener), feed ->
            {
                if (feed.counters().nodes() > 0 && 2 == events.eventSeq())
                {
                    node.publish(events.at(LATER_NS).epoch(9, 0).batch());
                    deposit(events, 101, 106);
                }
                return deposits.contains(106L);
            });

        assertEquals(LongStream.rangeClosed(101, 106).boxed().toList(), deposits);
    }

    @Test
    void shouldNoticeARestoreWhileItFollows()
    {
        final List<EventFeed> live = new ArrayList<>();
        final EventFeed ended = venue.follow(venue.feed().onRestore(RestorePolicy.GO_BACK).listener(listener), feed ->
        {
            if (feed.isLive() && live.isEmpty())
            {
                live.add(feed);
                restore(4, 0);
            }
            return deposits.contains(104L);
        });

        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 101L, 102L, 103L, 104L), deposits);
        assertEquals(0, ended.counters().mismatches());
    }

    @Test
    void shouldStopOrBeginAnewAsItsPolicySays()
    {
        final Checkpoint before = read(Checkpoint.BEGINNING, RestorePolicy.STOP);
        restore(1, 0);
        deposits.clear();

        assertEquals(2,
            assertThrows(LostEventsException.class, () -> read(before, RestorePolicy.STOP)).lost().keptSeq());
        assertEquals(List.of(), deposits);
        read(before, RestorePolicy.BEGIN_ANEW);
        assertEquals(List.of(1L, 2L, 101L), deposits);
    }

    @Test
    void shouldBeginAnewWhereItsWholeEpochIsLost()
    {
        final Checkpoint last = read(Checkpoint.BEGINNING, RestorePolicy.STOP);
        restore(0, 0);
        deposits.clear();

        read(new Checkpoint(last.eventSeq(), last.position(), last.timeNs(), 1, 4), RestorePolicy.GO_BACK);

        assertEquals(List.of(1L, 2L), deposits);
    }

    @Test
    void shouldStopBeforeAnEventThatTheListenerFailsOn()
    {
        final RuntimeException failure = new IllegalStateException("the disk is full");
        final List<EventFeed> feeds = new ArrayList<>();
        final TypedEvents failing = new TypedEvents().on(new BalanceAdjustedDecoder(), event ->
        {
            if (3 == event.deltaMinor())
            {
                throw failure;
            }
        });
        assertSame(failure, assertThrows(RuntimeException.class,
            () -> venue.follow(venue.feed().listener(failing), feed -> !feeds.add(feed))));

        read(feeds.get(0).checkpoint(), RestorePolicy.STOP);
        assertEquals(List.of(3L, 4L, 5L), deposits);
    }
}
