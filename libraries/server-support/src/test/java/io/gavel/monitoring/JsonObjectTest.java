package io.gavel.monitoring;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class JsonObjectTest
{
    @Test
    void shouldWriteEachKindOfValueInTheOrderGiven()
    {
        assertEquals("{\"z\":-1,\"on\":true,\"unit\":\"DAYS\",\"none\":[],\"all\":[7,\"7\",{}]}",
            new JsonObject().put("z", -1L).put("on", true).put("unit", TimeUnit.DAYS).put("none", List.of())
            .put("all", List.of(7, "7", new JsonObject())).toString());
    }

    @Test
    void shouldEscapeNamesAndTextsAlsoInLists()
    {
        assertEquals("{\"a\\\"b\":\"c\\\\d\",\"list\":[\"e\\\"\\u0009\"]}",
            new JsonObject().put("a\"b", "c\\d").put("list", List.of("e\"\t")).toString());
    }
}
