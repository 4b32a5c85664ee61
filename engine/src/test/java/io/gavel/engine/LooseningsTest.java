package io.gavel.engine;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Which commands raise the alert on staff logons. */
class LooseningsTest
{
    // olga (P2) has no second factor, and otto (P3) has one. alice is P5.
    private static final String VENUE = """
        time 1s
        open 1 0
        1 resume
        1 participant console MARKET_DATA_READER
        1 AddParticipant name=olga role=OPERATOR iterations=4096
        1 AddParticipant name=otto role=OPERATOR iterations=4096
        1 participant sealed OPERATOR
        1 participant alice TRADER
        1 SetLogon participantId=1 kind=CONSOLE
        1 SetLogon participantId=4 kind=EMERGENCY
        1 SetLogon participantId=0 kind=SERVICE
        1 SetStaffDemand demanded=1
        open 2 1
        2 resume
        2 SetFactor participantId=3 factorId=7
        time 2s
        """;

    @ParameterizedTest
    @CsvSource({
        "1 SetFactor participantId=3 expectedId=7, true",
        "1 SetPassword participantId=2 iterations=4096, true",
        "1 SetPassword participantId=1 iterations=4096, true",
        "1 SetLogon participantId=2 kind=SERVICE, true",
        "1 SetLogon participantId=2 kind=EMERGENCY, true",
        "1 SetLogon participantId=3 kind=PROVIDER, true",
        "1 SetStaffDemand demanded=0, true",
        "1 SetFactor participantId=3 expectedId=8, false",
        "2 SetFactor participantId=2 factorId=9, false",
        "1 SetPassword participantId=0 iterations=4096, false",
        "1 SetPassword participantId=5 iterations=4096, false",
        "1 SetLogon participantId=2 kind=PROVIDER, false",
        "1 DisableParticipant participantId=2, false",
    })
    void shouldNoteTheTimeOverARestart(final String command, final boolean raisesAlert)
    {
        final GoldenScript script = GoldenScript.atNewestBehaviour((id, buffer, offset, length, seq) -> {});
        VENUE.lines().forEach(script::run);

        script.run(command);
        script.run("restart");

        assertEquals(raisesAlert ? 2_000_000_000L : 0, script.venue().participants().staff().loosenedNs);
    }
}
