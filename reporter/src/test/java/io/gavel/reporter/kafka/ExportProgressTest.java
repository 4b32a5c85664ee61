package io.gavel.reporter.kafka;

import io.gavel.gateway.feed.Checkpoint;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ExportProgressTest
{
    private Instant now = Instant.parse("2030-01-01T12:00:00Z");

    @ParameterizedTest
    @CsvSource({"-30, 90", "28800, 60"})
    void shouldShowTheLagOfAFailedExportAlsoWhereTheVenueIsAhead(final int eventAheadSeconds, final int lagSeconds)
    {
        final ExportProgress progress = new ExportProgress(() -> now);
        progress.onCommitted(
            new Checkpoint(1, 64, ChronoUnit.NANOS.between(Instant.EPOCH, now.plusSeconds(eventAheadSeconds))));
        progress.onFailure();

        now = now.plusSeconds(60);

        assertEquals(lagSeconds, progress.lagSeconds());
    }
}
