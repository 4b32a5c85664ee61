package io.gavel.engine.order;

import io.gavel.engine.NumberedIds;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.id.Ids;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class OpenOrderIndexTest
{
    // The index looks at none of an order's flags.
    private static final int NO_FLAGS = 0;

    private final Orders orders = new Orders(new Ids(0));

    @Test
    void shouldFindWhatIsOpenByItsParticipantAndItsId()
    {
        final long seed = Long.getLong("engine.seed", 20_200_130);
        final Random random = new Random(seed);
        final Map<String, Integer> expected = new HashMap<>();
        final boolean[] isOpen = new boolean[200_000];
        for (int slot = 0; slot < 200_000; slot++)
        {
            final int participantId = random.nextInt(3);
            final long number = slot / 3 + 1L;
            if (Orders.NIL == orders.find(participantId, id(participantId, number)))
            {
                begin(slot, participantId, number);
                orders.open(slot);
                isOpen[slot] = true;
                expected.put(participantId + "/" + number, slot);
            }
        }
        for (int slot = 0; slot < 200_000; slot += 7)
        {
            if (isOpen[slot])
            {
                expected.remove(orders.participantId(slot) + "/" + (slot / 3 + 1L));
                orders.close(slot);
            }
        }
        for (int participantId = 0; participantId < 4; participantId++)
        {
            for (long number = 0; number < 70_000; number++)
            {
                assertEquals(expected.getOrDefault(participantId + "/" + number, Orders.NIL),
                    orders.find(participantId, id(participantId, number)), "seed " + seed);
            }
        }
        assertEquals(expected.size(), orders.openCount());
    }

    @Test
    void shouldRefuseToCloseWhatIsNotOpen()
    {
        begin(1, 1, 1);
        assertThrows(InvariantViolation.class, () -> orders.close(1));
    }

    private static ClOrdId id(final int participantId, final long number)
    {
        return NumberedIds.read(NumberedIds.of(number), participantId * 31L);
    }

    private void begin(final int slot, final int participantId, final long number)
    {
        orders.begin(slot, id(participantId, number), participantId,
            participantId * Limits.CONNECTIONS_PER_PARTICIPANT_MAX, 1, NO_FLAGS, slot);
    }
}
