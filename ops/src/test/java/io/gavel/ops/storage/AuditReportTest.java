package io.gavel.ops.storage;

import io.gavel.cluster.storage.Fault;
import io.gavel.cluster.storage.LogAudit;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AuditReportTest
{
    private static final Path DIR = Path.of("node1");

    @Test
    void shouldSayWhatWasNotCommittedOnlyOfNodesThatAgree()
    {
        final LogAudit.Result differing = result(List.of(new Fault(DIR, 0, "event 7", "another")));

        assertTrue(AuditReport.text(result(List.of())).matches("(?s).*NOT COMMITTED FROM.* 640 +640 +11 .*"));
        assertFalse(AuditReport.text(differing).contains("NOT COMMITTED"));
        assertTrue(AuditReport.text(differing).matches("(?s).* 960 +640 +11 .*"));
        assertEquals(640, AuditReport.document(differing).at("/nodes/0/notCommittedFrom").asLong());
    }

    private static LogAudit.Result result(final List<Fault> faults)
    {
        return new LogAudit.Result(
            DIR, 0, 960, 5, 11, 11, 1, 2, List.of(new LogAudit.Node(DIR, 0, 960, 640, 640, 11, 12, 0)), faults);
    }
}
