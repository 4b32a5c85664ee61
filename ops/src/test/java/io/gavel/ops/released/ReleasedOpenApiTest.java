package io.gavel.ops.released;

import io.gavel.ops.cli.Output;
import io.gavel.released.ReleasedList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;

/** Guards the OpenAPI documents. Each server's own tests compare its document with its routes and answers. */
@Tag("released")
class ReleasedOpenApiTest
{
    private final ReleasedList list = new ReleasedList("openapi");
    private JsonNode document;

    @Test
    @Tag("optional")
    void shouldKeepEveryReleasedRouteParameterAndField() throws IOException
    {
        addDocument("market-data", "/openapi.json");
        addDocument("trading", "/io/gavel/trading/v1/openapi.json");
        addDocument("broker", "/io/gavel/broker/web/openapi.json");
        addDocument("notifier", "/io/gavel/notifier/openapi.json");
        list.check();
    }

    private void addDocument(final String api, final String resource) throws IOException
    {
        try (InputStream in = getClass().getResourceAsStream(resource))
        {
            document = Output.JSON.readTree(in);
        }
        document.get("paths").properties().forEach(path -> path.getValue().properties().forEach(method ->
            addRoute(api + " " + method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), method.getValue())));
        document.at("/components/schemas").properties()
            .forEach(schema -> addSchema(api + " " + schema.getKey(), schema.getValue()));
    }

    private void addRoute(final String route, final JsonNode operation)
    {
        list.add(route);
        for (final JsonNode reference : operation.path("parameters"))
        {
            final JsonNode parameter = resolve(reference);
            final String name = parameter.get("name").asString();
            addSchema(route + " parameter " + name, parameter.path("schema"));
            if (parameter.path("required").asBoolean())
            {
                list.addRequirement(route, name);
            }
        }
        for (final JsonNode body : operation.path("requestBody").findValues("schema"))
        {
            addSchema(route + " body", body);
            resolve(body).path("required").forEach(field -> list.addRequirement(route, field.asString()));
        }
        operation.path("responses").findValues("schema").forEach(answer -> addSchema(route + " answer", answer));
    }

    private void addSchema(final String name, final JsonNode schema)
    {
        final JsonNode type = schema.has("$ref") ? schema.get("$ref") : schema.path("type");
        list.add(name, type.toString().replaceAll("\"|#/components/schemas/", ""));
        schema.path("enum").forEach(choice -> list.add(name + " " + choice.asString("null")));
        schema.path("properties").properties()
            .forEach(field -> addSchema(name + "." + field.getKey(), field.getValue()));
        if (schema.path("items").isObject())
        {
            addSchema(name + "[]", schema.get("items"));
        }
        for (final String combination : List.of("oneOf", "anyOf", "allOf"))
        {
            schema.path(combination).forEach(part -> addSchema(name, part));
        }
    }

    private JsonNode resolve(final JsonNode node)
    {
        return node.has("$ref") ? document.at(node.get("$ref").asString().substring(1)) : node;
    }
}
