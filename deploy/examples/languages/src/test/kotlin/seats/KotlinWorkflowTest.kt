package seats

import com.fasterxml.jackson.module.kotlin.kotlinModule
import folkmoot.entity.Activity
import folkmoot.testkit.EntityCluster
import folkmoot.workflow.RunInfo
import folkmoot.workflow.WorkflowType
import java.time.Duration
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

data class Pass(val holder: String, val months: Int)

data class Paid(val months: Int = 0, val receipts: List<String> = emptyList())

data class Confirmed(val by: String)

private val BILL = Activity.of("bill", String::class.java, String::class.java)

class KotlinWorkflowTest {
    private fun start(type: WorkflowType<Pass, Paid>) =
        EntityCluster.of(3).workflows(type).activities(BILL.with { _, text -> text.uppercase() }).start()

    @Test
    fun aLoopCapturesADataClass() {
        val type = WorkflowType.of("pass", Pass::class.java, Paid::class.java) { flow, pass ->
            val confirmed = flow.receive(Confirmed::class.java)
            flow.loop("months", Paid::class.java, Paid(), { it.months < pass.months }) { paid ->
                val receipts = flow.parallel(listOf(pass.holder, confirmed.by)) { flow.run(BILL, it) }
                flow.sleep("month", Duration.ofDays(30))
                Paid(paid.months + 1, paid.receipts + receipts)
            }
        }.signals(Confirmed::class.java).modules(kotlinModule())
        start(type).use { cluster ->
            val run = cluster.workflow(type, "ann")
            cluster.await(run.start(Pass("ann", 2)))
            cluster.await(run.signal(Confirmed("bob")))
            cluster.skip(Duration.ofDays(61))
            assertEquals(Paid(2, listOf("ANN", "BOB", "ANN", "BOB")), cluster.await(run.result(Duration.ofSeconds(30))))
            cluster.verify()
        }
    }

    @Test
    fun aLoopThatCapturesAVariableIsStuck() {
        val type = WorkflowType.of("pass", Pass::class.java, Paid::class.java) { flow, _ ->
            var rounds = 0
            flow.loop("months", Paid::class.java, Paid(), { it.months < 2 }) { Paid(++rounds) }
        }.modules(kotlinModule())
        start(type).use { cluster ->
            val run = cluster.workflow(type, "ann")
            cluster.await(run.start(Pass("ann", 2)))
            assertEquals(RunInfo.Phase.STUCK, cluster.await(run.info()).phase())
        }
    }

    @Test
    fun aCancellationWaitsForTheEndOfAFinallyBlock() {
        val type = WorkflowType.of("pass", Pass::class.java, Paid::class.java) { flow, pass ->
            try { flow.sleep("work", Duration.ofDays(pass.months.toLong())) } finally { flow.sleep("cleanup", Duration.ofDays(1)) }
            Paid()
        }.modules(kotlinModule())
        start(type).use { cluster ->
            val runs = listOf(0, 1).map { days -> cluster.workflow(type, "r$days").also { cluster.await(it.start(Pass("ann", days))) } }
            runs.forEach { cluster.await(it.cancel()) }
            cluster.skip(Duration.ofDays(3))
            assertEquals(listOf(RunInfo.Phase.COMPLETED, RunInfo.Phase.CANCELLED), runs.map { cluster.await(it.info()).phase() })
        }
    }
}
