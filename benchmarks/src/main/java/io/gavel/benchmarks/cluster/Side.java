package io.gavel.benchmarks.cluster;

/** What runs on the cluster. */
enum Side
{
    /** Every message is sent back. */
    ECHO("echo"),

    /** Every message is sent back, and makes an event of 96 bytes that every node records. */
    ECHO_EVENTS("echo+events"),

    /** Messages that came together share an entry of the log, and are sent back as one. */
    ECHO_BATCHES("echo+batches"),
    /** The exchange, through the SDK. */
    GAVEL("gavel"),

    /** The exchange, through the SDK over TLS and a client gateway. */
    GAVEL_TLS("gavel+tls");

    private final String text;

    Side(final String text)
    {
        this.text = text;
    }

    boolean isEcho()
    {
        return this != GAVEL && this != GAVEL_TLS;
    }

    /** As it stands in the table: a word. */
    String text()
    {
        return text;
    }
}
