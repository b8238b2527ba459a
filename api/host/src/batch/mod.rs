//! Evaluates many children at once: reads questions as lines of JSON, and writes the answers as lines of JSON in the same order.
//!
//! Memory use does not depend on the number of lines: batches pass through short queues, with one worker for each core.

mod line;
mod parse;

use std::io::{BufRead, Write};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread;

use chrono::NaiveDate;

pub use line::{Child, Judged};

use crate::plugins::Councils;

/// The facts and answers of a batch fit in the cache of one core.
const MAX_BATCH_LINES: usize = 64;
/// Number of batches that can wait before and after each worker.
const MAX_QUEUED_BATCHES: usize = 2;
const MAX_LINE_BYTES: u64 = 1 << 20;

#[derive(Debug, Clone)]
pub struct Settings {
    /// Date for lines without `asOf`.
    pub today: NaiveDate,
    pub workers: usize,
    /// Whether to write every finding, or only the totals.
    pub write: bool,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Totals {
    pub judged: u64,
    /// Number of rejected lines; the output has a line with the problem for each.
    pub refused: u64,
    pub exceptions: u64,
    pub certain: u64,
    pub checkpoints: u64,
}

/// Lines read from the input, each with its number.
type Batch = Vec<(u64, String)>;

struct BatchOutput {
    text: Vec<u8>,
    totals: Totals,
}

/// Evaluates every line that is not blank.
///
/// # Errors
///
/// If the input cannot be read or the output cannot be written. A line that cannot be evaluated is not an error: its problem is
/// written to the output and counted.
pub fn judge(
    councils: &Councils,
    settings: &Settings,
    input: &mut impl BufRead,
    output: &mut (impl Write + Send),
) -> std::io::Result<Totals> {
    thread::scope(|scope| {
        let mut inputs: Vec<SyncSender<Batch>> = Vec::new();
        let mut outputs: Vec<(Receiver<BatchOutput>, SyncSender<Vec<u8>>)> = Vec::new();
        for _ in 0..settings.workers.max(1) {
            let (sender, batches) = sync_channel::<Batch>(MAX_QUEUED_BATCHES);
            let (done, receiver) = sync_channel::<BatchOutput>(MAX_QUEUED_BATCHES);
            // Buffers are returned and reused, because allocating new memory takes longer than filling it.
            let (recycle, spare) = sync_channel::<Vec<u8>>(MAX_QUEUED_BATCHES);
            inputs.push(sender);
            outputs.push((receiver, recycle));
            scope.spawn(move || {
                for batch in batches {
                    let text = spare.try_recv().unwrap_or_default();
                    if done.send(line::judge(councils, settings, batch, text)).is_err() {
                        break;
                    }
                }
            });
        }
        // Batches are distributed to the workers in turn and collected in the same order, which preserves the order of the lines.
        let writer = scope.spawn(move || {
            let mut totals = Totals::default();
            for (receiver, recycle) in outputs.iter().cycle() {
                let Ok(BatchOutput { mut text, totals: more }) = receiver.recv() else {
                    break;
                };
                output.write_all(&text)?;
                totals.add(more);
                text.clear();
                // The buffer is freed if the worker has ended or has enough buffers.
                let _ = recycle.try_send(text);
            }
            output.flush()?;
            Ok(totals)
        });
        let read = send_all(input, &inputs);
        drop(inputs);
        let written =
            writer.join().unwrap_or_else(|_| Err(std::io::Error::other("the writer stopped")));
        read.and(written)
    })
}

fn send_all(input: &mut impl BufRead, inputs: &[SyncSender<Batch>]) -> std::io::Result<()> {
    let mut number = 0;
    for worker in inputs.iter().cycle() {
        let mut batch = Batch::with_capacity(MAX_BATCH_LINES);
        while batch.len() < MAX_BATCH_LINES {
            let Some(line) = next_line(input)? else {
                break;
            };
            number += 1;
            if !line.trim().is_empty() {
                batch.push((number, line));
            }
        }
        let last = batch.len() < MAX_BATCH_LINES;
        let sent = worker.send(batch);
        // The channel is closed if the writer has failed; the writer returns the error.
        if last || sent.is_err() {
            break;
        }
    }
    Ok(())
}

fn next_line(input: &mut impl BufRead) -> std::io::Result<Option<String>> {
    let mut line = String::new();
    let read = std::io::Read::take(&mut *input, MAX_LINE_BYTES).read_line(&mut line)?;
    if read == 0 {
        return Ok(None);
    }
    if !line.ends_with('\n') && u64::try_from(read).is_ok_and(|read| read >= MAX_LINE_BYTES) {
        return Err(std::io::Error::other(format!("a line is longer than {MAX_LINE_BYTES} bytes")));
    }
    // Programs on Windows begin a file with a byte order mark.
    Ok(Some(encoding_rs::UTF_8.decode_with_bom_removal(line.as_bytes()).0.into_owned()))
}

impl Totals {
    fn add(&mut self, more: Self) {
        self.judged += more.judged;
        self.refused += more.refused;
        self.exceptions += more.exceptions;
        self.certain += more.certain;
        self.checkpoints += more.checkpoints;
    }
}
