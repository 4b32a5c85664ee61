package io.gavel.gateway.alerts;

import io.gavel.gateway.republish.Json;
import io.gavel.gateway.republish.TextFrame;
import tools.jackson.core.JsonGenerator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Alerts and triggers as users read them. */
public final class AlertJson
{
    private AlertJson()
    {
    }

    static void condition(final JsonGenerator json, final Condition condition)
    {
        json.writeStringProperty("symbol", condition.symbol());
        json.writeStringProperty("condition", condition.kind().name());
        json.writeStringProperty(Condition.Kind.MOVES == condition.kind() ? "percent" : "price", condition.text());
        if (condition.kind().hasWindow())
        {
            json.writeNumberProperty("minutes", condition.minutes());
        }
    }

    /** An alert. */
    public static String alert(final Alert alert)
    {
        return Json.object(json -> fields(json, alert));
    }

    private static void fields(final JsonGenerator json, final Alert alert)
    {
        json.writeNumberProperty("alertId", alert.id());
        condition(json, alert.condition());
        json.writeNumberProperty("pauseSeconds", alert.pauseSeconds());
        Json.numberOrNull(json, "expires",
            Alert.NEVER == alert.expiresNs() ? 0 : TimeUnit.NANOSECONDS.toSeconds(alert.expiresNs()));
        json.writeStringProperty("webhook", alert.webhook().isEmpty() ? null : alert.webhook());
    }

    /** A list of alerts. */
    public static String alerts(final List<Alert> alerts)
    {
        return Json.object(json -> Json.objects(json, "alerts", alerts, alert -> fields(json, alert)));
    }

    /**
     * A list of triggers, and how far their webhooks have been told.
     *
     * @param readNs the {@link TriggerClock} before the list was read.
     */
    public static String triggers(final List<Trigger> triggers, final long readNs)
    {
        return Json.object(json ->
        {
            json.writeArrayPropertyStart("triggers");
            for (final Trigger trigger : triggers)
            {
                json.writeRawValue(trigger.json().substring(0, trigger.json().length() - 1) +
                    ",\"webhook\":\"" + trigger.state() + "\",\"attempts\":" + trigger.attempts() + "}");
            }
            json.writeEndArray();
            json.writeStringProperty("readNs", Long.toString(readNs));
        });
    }

    static String subscribed(final long triggerId)
    {
        return Json.object(json -> json.writeStringProperty("channel", "alerts")
            .writeStringProperty("type", "subscribed").writeNumberProperty("triggerId", triggerId));
    }

    static byte[] frame(final Trigger trigger)
    {
        return TextFrame.of(
            "{\"channel\":\"alerts\",\"type\":\"" + (trigger.isEnd() ? Trigger.ENDED : "trigger") + "\"," +
            trigger.json().substring(1));
    }
}
