package io.gavel.client;

import io.gavel.engine.id.Restores;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A venue that was upgraded from a release before the last, and is not activated yet. */
class OldVenueTest
{
    @ParameterizedTest
    @ValueSource(ints = {1, 7, 11, 21})
    void shouldTakeOnlyTheCommandsOfAnUpgradeUntilItIsActivated(final int behaviour)
    {
        final SimulatedVenue venue = new SimulatedVenue(0, behaviour);
        final SimulatedClient admin = new SimulatedClient(venue, 0).connected();
        venue.exchange().onNewLeadershipTerm(1_000, Feature.LAST_RELEASED, Restores.NONE);
        final GavelOperator operator = admin.client().operator();

        assertRefused(operator.addAsset("GOLD", 0));
        assertEquals(List.of(), admin.now(admin.client().apiKeysOf(1)));
        assertEquals(RejectReason.NONE, admin.now(operator.hashState()).rejectReason());
        assertEquals(RejectReason.NONE, admin.now(operator.day().haltMarket()).rejectReason());
        for (int next = behaviour + 1; next <= Feature.LAST_RELEASED; next++)
        {
            assertEquals(RejectReason.NONE, admin.now(operator.activateBehaviour(next, next)).rejectReason());
        }

        assertEquals(RejectReason.NONE, admin.now(operator.addAsset("GOLD", 0)).rejectReason());
    }

    @Test
    void shouldRefuseACommandRatherThanDropItsDeadline()
    {
        final GavelClient client = new SimulatedClient(new SimulatedVenue(0, 1), 0).connected().client();

        assertRefused(client.withDeadline(Instant.EPOCH.plusSeconds(60)).cancelOrder(1));
    }

    private static void assertRefused(final CompletableFuture<?> call)
    {
        final Throwable cause = assertThrows(CompletionException.class, () -> call.getNow(null)).getCause();
        assertTrue(assertInstanceOf(VersionMismatchException.class, cause).getMessage().contains("./gavel activate"));
    }
}
