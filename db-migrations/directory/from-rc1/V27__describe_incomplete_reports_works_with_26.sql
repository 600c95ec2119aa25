COMMENT ON COLUMN directory.copy_report.is_complete IS
    'False if it had more pins to report than fit into one answer, or could not read them all in 30 seconds';
COMMENT ON COLUMN apidrive_view.copy_reports.is_complete IS
    'False if it had more pins to report than fit into one answer, or could not read them all in 30 seconds';
