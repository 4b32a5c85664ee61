package io.gavel.engine;

import static io.gavel.engine.SmallVenue.OPERATOR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gavel.engine.id.Restores;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.AddApiKeyEncoder;
import io.gavel.schema.AddParticipantEncoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.SetPasswordEncoder;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Feature;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The hashes that a node shows to anybody must not let him test a password: venues that differ in no more agree. */
class PublicHashesTest
{
    private static final int TRADER = 1;

    // Its ids are salted from the trader's verifier, and lie across the bitmaps in a way that follows from the salt.
    private static SmallVenue trade(final int behaviour, final int secret)
    {
        final SmallVenue venue = new SmallVenue(behaviour);
        final AdminEncoder admin = new AdminEncoder(venue.encoder);
        send(venue, venue.encoder.addParticipant(venue.seq(OPERATOR), "alice", Role.TRADER, 4_096), secret,
            AddParticipantEncoder.storedKeyEncodingOffset(), AddParticipantEncoder.serverKeyEncodingOffset());
        send(venue, admin.setPassword(venue.seq(OPERATOR), OPERATOR, 4_096), secret,
            SetPasswordEncoder.storedKeyEncodingOffset(), SetPasswordEncoder.serverKeyEncodingOffset());
        send(venue, admin.addApiKey(venue.seq(OPERATOR), TRADER, "key", 0), secret,
            AddApiKeyEncoder.credentialEncodingOffset());
        venue.addAccount(TRADER);
        venue.connect(TRADER);
        for (int i = 0; i < 2_000; i++)
        {
            assertEquals(RejectReason.NONE, venue.buy(TRADER, 100, TimeInForce.GTC, "run" + i / 20 + "-" + (100 + i)));
        }
        return venue;
    }

    private static void send(final SmallVenue venue, final int length, final int secret, final int... offsets)
    {
        for (final int offset : offsets)
        {
            venue.encoder.buffer.putInt(MessageHeaderEncoder.ENCODED_LENGTH + offset, secret);
        }
        assertEquals(RejectReason.NONE, venue.send(OPERATOR, length));
    }

    private static List<Long> shown(final SmallVenue venue)
    {
        assertEquals(RejectReason.NONE, venue.send(OPERATOR, venue.encoder.hashState(venue.seq(OPERATOR))));
        return List.of(venue.stateHash, venue.businessHash);
    }

    @Test
    void shouldShowTheSameHashesWhateverThePasswordsAndSealedKeys()
    {
        final SmallVenue first = trade(Behaviour.EIGHTH, 0);
        final List<Long> expected = shown(first);
        for (int secret = 1; secret < 8; secret++)
        {
            final SmallVenue other = trade(Behaviour.EIGHTH, secret);
            assertEquals(expected, shown(other));
            assertEquals(first.exchange.businessHash(), other.exchange.businessHash());
            assertNotEquals(first.exchange.stateHash(), other.exchange.stateHash(), "a snapshot's hash misses nothing");
        }
    }

    @Test
    void shouldShowTheSameHashesWhateverThePasses()
    {
        assertEquals(shown(withPass(1)), shown(withPass(2)));
    }

    private static SmallVenue withPass(final int secret)
    {
        final SmallVenue venue = new SmallVenue(Feature.STAFF_LOGONS.behaviour());
        final StaffLogons.Pass pass = new StaffLogons.Pass(OPERATOR, new byte[32], Long.MAX_VALUE, Timers.PASS);
        pass.storedKey()[1] = (byte)secret;
        venue.venue().participants().staff().passes.add(pass);
        venue.exchange.onSessionOpened(9, OPERATOR, pass.id(), 1);
        return venue;
    }

    @Test
    void shouldNotCarryTheAnswersOfOlderRulesIntoTheNewHashes()
    {
        final List<SmallVenue> venues = List.of(trade(Behaviour.SEVENTH, 1), trade(Behaviour.SEVENTH, 2));
        assertNotEquals(shown(venues.get(0)), shown(venues.get(1)), "an old log replays as it was");
        for (final SmallVenue venue : venues)
        {
            venue.exchange.onNewLeadershipTerm(1, Behaviour.EIGHTH, Restores.NONE);
            assertEquals(RejectReason.NONE, venue.send(OPERATOR, new AdminEncoder(venue.encoder)
                .activateBehaviour(venue.seq(OPERATOR), Behaviour.EIGHTH, Behaviour.EIGHTH)));
        }
        assertEquals(shown(venues.get(0)), shown(venues.get(1)));
    }

    @Test
    void shouldStillTellVenuesApartByOnePrice()
    {
        final List<SmallVenue> venues = List.of(trade(Behaviour.EIGHTH, 1), trade(Behaviour.EIGHTH, 1));
        venues.get(0).buy(TRADER, 100, TimeInForce.GTC);
        venues.get(1).buy(TRADER, 101, TimeInForce.GTC);
        venues.forEach(PublicHashesTest::shown);
        assertNotEquals(venues.get(0).stateHash, venues.get(1).stateHash);
        assertNotEquals(venues.get(0).businessHash, venues.get(1).businessHash);
    }
}
