package io.gavel.chaos.hostile;

import io.gavel.trading.keys.NewKey;

import java.io.IOException;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;

/** Mutated FIX for the client gateway. Texts have bars for FIX's separator. */
record FixVolleys(int port, String compId, NewKey key)
{
    private static final String SEPARATOR = "\u0001";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS");
    private static final int HEARTBEAT_MS = 1_000;
    private static final List<String> REQUESTS = List.of(
        "D|11=a-1|55=DRILL|54=1|60=NOW|38=100|40=2|44=100.14|59=6|126=NOW|110=10|111=20|1=1|",
        "D|11=a-2|55=DRILL|54=2|60=NOW|38=5|40=4|44=99.50|99=99.75|453=1|448=x|447=D|452=3|",
        "G|11=a-3|41=a-1|55=DRILL|54=1|60=NOW|38=80|40=2|44=100.10|59=1|",
        "F|11=a-4|41=a-1|37=4294967296|55=DRILL|54=1|60=NOW|", "H|11=a-1|55=DRILL|54=1|", "AF|584=open|585=7|",
        "V|262=book|263=0|264=5|267=3|269=0|269=1|269=2|146=1|55=DRILL|", "x|320=list|559=4|", "g|335=phase|263=0|",
        "q|11=a-5|530=7|60=NOW|", "2|7=1|16=2|", "3|45=1|354=5|355=hello|", "4|123=Y|36=2|");

    List<Volley> all(final int messages)
    {
        final String keyId = key.key().keyId();
        final List<String> logons = List.of("A|98=0|108=30|141=Y|553=" + keyId + "|554=wrong|20001=7|",
            "A|98=0|108=30|95=" + (keyId.length() + 2) + "|96=" + keyId + ":x|");
        return List.of(
            Wire.volley("FIX after a logon", messages, port, wire ->
            {
                final int[] sequence = {logOn(wire)};
                return mutator -> wire.survives(HEARTBEAT_MS, () ->
                {
                    wire.write(message(compId, ++sequence[0], mutator.text(dated(REQUESTS))));
                    return isInSequence(wire, ++sequence[0]);
                });
            }),
            Wire.volley("raw after a logon", messages / 8, port, wire ->
            {
                final int next = logOn(wire) + 1;
                return wire.raw(() -> dated(REQUESTS).stream().map(body -> message(compId, next, body)).toList());
            }),
            Wire.volley("FIX", messages / 2, port,
                wire -> mutator -> wire.sendLast(message(compId, 1, mutator.text(logons)))),
            Wire.volley("raw", messages, port, wire -> wire.raw(() -> Stream.concat(
                logons.stream().map(body -> message("nobody", 1, body)),
                Stream.of(Wire.bytes(RelayVolleys.CLIENT_HELLO))).toList())));
    }

    /** Gives the logon's sequence number. */
    private int logOn(final Wire wire) throws IOException
    {
        wire.write(message(compId, 1, "A|98=0|108=30|141=Y|553=" + key.key().keyId() + "|554=" + key.secret() + "|"));
        Wire.expect("|35=A|", receive(wire));
        return 1;
    }

    /** Sends a TestRequest. The gateway asks for a resend instead of answering if it took the last one for garbled. */
    private boolean isInSequence(final Wire wire, final int sequence) throws IOException
    {
        wire.write(message(compId, sequence, "1|112=probe" + sequence + "|"));
        while (true)
        {
            final String answer = receive(wire);
            if (answer.contains("|112=probe" + sequence + "|") || answer.contains("|35=2|"))
            {
                return answer.contains("|35=0|");
            }
        }
    }

    private static String receive(final Wire wire) throws IOException
    {
        return (wire.readUntil(SEPARATOR + "10=") + wire.readUntil(SEPARATOR)).replace(SEPARATOR, "|");
    }

    /** Puts a right header, length and checksum around "TYPE|FIELDS". */
    private static byte[] message(final String sender, final int sequence, final String content)
    {
        final String[] typeAndFields = (content.contains("|") ? content : content + "|").split("\\|", 2);
        final String body = "35=" + typeAndFields[0] + "|34=" + sequence + "|49=" + sender + "|52=" + now() +
            "|56=GAVEL|" + typeAndFields[1] + (content.endsWith("|") ? "" : "|");
        final String text = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace("|", SEPARATOR);
        return Wire.bytes(text + String.format("10=%03d", text.chars().sum() % 256) + SEPARATOR);
    }

    private static List<String> dated(final List<String> samples)
    {
        return samples.stream().map(sample -> sample.replace("NOW", now())).toList();
    }

    private static String now()
    {
        return TIME.format(ZonedDateTime.now(ZoneOffset.UTC));
    }
}
