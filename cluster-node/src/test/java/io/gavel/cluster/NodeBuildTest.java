package io.gavel.cluster;

import io.gavel.engine.Exchange;
import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.NewOrderSingleDecoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeBuildTest
{
    /** Otherwise two builds that execute a command differently could have the same id. */
    @ParameterizedTest
    @ValueSource(classes = { MatchingService.class, Exchange.class, NewOrderSingleDecoder.class })
    void shouldHashEachModuleThatExecutesCommands(final Class<?> type) throws Exception
    {
        final String file = type.getName().replace('.', '/') + ".class";

        assertTrue(NodeBuild.codeFiles().containsKey(file), file);
    }

    @Test
    void shouldExecuteTheNewestRulesThatTheEngineHas()
    {
        assertEquals(Behaviour.NEWEST, NodeBuild.newestBehaviour());
    }
}
