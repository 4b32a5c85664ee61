package io.gavel.priority;

import org.junit.jupiter.api.Test;

import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ThreadTableTest
{
    private static final String TEXT = """
        # A comment.
        node            order-path  consensus-module, VM Thread

        gateway         background  write-back
        console,gateway client      *
        """;

    @Test
    void shouldKnowAThreadByTheFifteenBytesThatLinuxKeepsOfItsName()
    {
        final ThreadTable node = new ThreadTable(TEXT, "node");

        assertEquals(Optional.of(ThreadClass.ORDER_PATH), node.classOf("consensus-modul"));
        assertEquals(Optional.of(ThreadClass.ORDER_PATH), node.classOf("VM Thread"));
        assertEquals(Optional.empty(), node.classOf("VM Periodic Tas"));
        assertTrue(node.hasOrderPath());
    }

    @Test
    void shouldTakeTheFirstRowOfTheCommandThatHasAThread()
    {
        final ThreadTable gateway = new ThreadTable(TEXT, "gateway");

        assertEquals(Optional.of(ThreadClass.BACKGROUND), gateway.classOf("write-back"));
        assertEquals(Optional.of(ThreadClass.CLIENT), gateway.classOf("VM Thread"));
        assertEquals(Optional.of(ThreadClass.CLIENT), new ThreadTable(TEXT, "console").classOf("write-back"));
        assertFalse(gateway.hasOrderPath());
        assertTrue(new ThreadTable(TEXT, "client-gateway").isEmpty());
    }

    @Test
    void shouldRefuseAWrongRowOfAnyCommand()
    {
        assertThrows(IllegalArgumentException.class, () -> new ThreadTable("node urgent matching", "gateway"));
        assertThrows(IllegalArgumentException.class, () -> new ThreadTable("node engine", "gateway"));
    }
}
